package io.minos.checker.history.imported;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.invariant.NamedCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reports in the format of etcd's tests/robustness/report/client.go. */
class EtcdReportTest {
    private static final String LONG_VALUE = "a value of more than twenty bytes";
    /** By Go's hash/fnv, New32a. */
    private static final String ITS_HASH = "684236440";

    private static final String FIRST = String.join(
            "",
            operation(
                    0,
                    10,
                    20,
                    "'Type': 'leaseGrant', 'LeaseGrant': {'LeaseID': 77}, 'Txn': null",
                    "'LeaseGrant': {'LeaseID': 0}, 'Revision': 1"),
            operation(
                    0,
                    30,
                    40,
                    txn("", put("a", "1", 77)),
                    "'Txn': {'Failure': false, 'Results': [{'KVs': null}]}, 'Revision': 2"),
            operation(
                    0,
                    50,
                    60,
                    txn("", put("b", LONG_VALUE, 0)),
                    "'Txn': null, 'Revision': 0, 'Error': 'context deadline exceeded'"),
            operation(2, 70, 80, "'Type': 'defragment', 'Defragment': {}", "'Defragment': {}, 'Revision': -1"));
    private static final String SECOND = String.join(
            "",
            operation(
                    1,
                    100,
                    110,
                    "'Type': 'range', 'Range': {'Start': 'a', 'End': 'c', 'Limit': 0, 'Revision': 0}",
                    "'Range': {'KVs': [{'Key': 'a', 'Value': {'Value': '1'}, 'ModRevision': 2, 'Version': 1}, "
                            + "{'Key': 'b', 'Value': {'Hash': " + ITS_HASH
                            + "}, 'ModRevision': 3, 'Version': 1}], 'Count': 2}, 'Revision': 3"),
            operation(
                    1,
                    120,
                    130,
                    txn(
                            "{'Key': 'b', 'ExpectedRevision': 3, 'ExpectedVersion': 0}",
                            "{'Type': 'delete-operation', 'Delete': {'Key': 'b'}}"),
                    "'Txn': {'Failure': false, 'Results': [{'Deleted': 1}]}, 'Revision': 4"),
            operation(
                    1,
                    140,
                    150,
                    "'Type': 'leaseRevoke', 'LeaseRevoke': {'LeaseID': 77}",
                    "'LeaseRevoke': {}, 'Revision': 5"),
            operation(1, 160, 170, "'Type': 'compact', 'Compact': {'Revision': 4}", "'Compact': {}, 'Revision': -1"),
            operation(
                    1,
                    180,
                    190,
                    "'Type': 'compact', 'Compact': {'Revision': 3}",
                    "'ClientError': 'mvcc: required revision has been compacted'"),
            operation(1, 200, 210, "'Type': 'range', 'Range': {'Start': 'a'}", "'Error': 'no leader'"));

    @TempDir
    Path report;

    /** Over several lines, as json.MarshalIndent writes it. */
    private static String operation(int client, int call, int returned, String input, String output) {
        return "{\n 'ClientId': %d,\n 'Input': {%s},\n 'Call': %d,\n 'Output': {%s},\n 'Return': %d\n}\n"
                .formatted(client, input, call, output, returned);
    }

    private static String txn(String condition, String operation) {
        return "'Type': 'txn', 'Txn': {'Conditions': [" + condition + "], 'OperationsOnSuccess': [" + operation
                + "], 'OperationsOnFailure': null}";
    }

    private static String put(String key, String value, int lease) {
        return "{'Type': 'put-operation', 'Put': {'Key': '" + key + "', 'Value': {'Value': '" + value
                + "'}, 'LeaseID': " + lease + "}}";
    }

    private Path write(String client, String operations) throws IOException {
        Path file = Files.createDirectories(report.resolve(client)).resolve("operations.json");
        return Files.writeString(file, operations.replace('\'', '"'));
    }

    private static CheckResult judged(Path path) {
        Recording recording = HistoryFile.read(path, null);
        var spec = new ModelSpec("etcd", null, List.of(), NamedCheck.Terms.NONE, Recording.Keys.AUTO, null);
        return spec.check(spec.prepare(recording)).check(recording.history(), Budget.ofSteps(200_000, 1 << 24));
    }

    @Test
    void the_clients_of_a_report_are_judged_together() throws IOException {
        write("client-1", FIRST);
        Path second = write("client-2", SECOND);
        Files.writeString(second.resolveSibling("watch.json"), "{}");

        assertThat(judged(report).reason()).isEqualTo("8 operations on etcd, linearizable");
        assertThat(judged(second).verdict()).isEqualTo(Verdict.VALID);
        assertThat(HistoryFile.read(report, null).remarks())
                .containsExactly("the operations of all 2 clients of the report are checked together");
        assertThat(DeclaredModel.of(HistoryFile.in(report))).contains(new DeclaredModel("etcd", null));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'Value': '1'|'Value': '2'",
                "'Hash': " + ITS_HASH + "|'Hash': 5",
                "'ModRevision': 3|'ModRevision': 2",
                "'ModRevision': 2, 'Version': 1|'ModRevision': 2, 'Version': 2",
                "'Count': 2|'Count': 3",
                "'Deleted': 1|'Deleted': 0",
                "'Failure': false|'Failure': true",
                "'Revision': 5|'Revision': 4",
                "'Revision': 3}|'Revision': 5}",
            })
    void every_recorded_field_is_checked(String right, String wrong) throws IOException {
        write("client-1", FIRST);
        write("client-2", SECOND.replace(right, wrong));

        assertThat(judged(report).verdict()).isEqualTo(Verdict.INVALID);
    }

    /** Twelve of forty indeterminate puts took effect, in an order that only the watch and the last read show. */
    @Test
    void many_indeterminate_writes_are_placed_by_what_reads_and_watches_show() throws IOException {
        StringBuilder operations = new StringBuilder();
        List<String> events = new ArrayList<>();
        List<String> kvs = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            operations.append(operation(i, 10, 20, txn("", put("k" + i % 4, "v" + i, 0)), "'Error': 'timeout'"));
            if (i >= 12) continue;
            String kv = "'Key': 'k" + i % 4 + "', 'Value': {'Value': 'v" + i + "'}";
            events.add(
                    0,
                    "{'Type': 'put-operation', " + kv + ", 'Revision': " + (13 - i) + ", 'IsCreate': " + (i >= 8)
                            + "}");
            if (i < 4) kvs.add("{" + kv + ", 'ModRevision': " + (13 - i) + ", 'Version': 3}");
        }
        operations.append(operation(
                40,
                30,
                40,
                "'Type': 'range', 'Range': {'Start': 'k', 'End': 'l'}",
                "'Range': {'KVs': " + kvs + ", 'Count': 4}, 'Revision': 13"));
        Path file = write("client-1", operations.toString());
        String watch = "{'Request': {'WithPrefix': true}, 'Responses': [{'Events': " + events + "}]}";
        Files.writeString(file.resolveSibling("watch.json"), watch.replace('\'', '"'));

        assertThat(judged(report).verdict()).isEqualTo(Verdict.VALID);
    }

    /**
     * Revisions: 2 puts b and then a, 3 and 4 put a (3 indeterminately), 5 deletes b, and 6 puts c. In a stream, a
     * comma ends a response, {@code +} marks a creation, {@code <} a previous value, and {@code p} a progress report.
     */
    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = ';', textBlock = """
            valid;        * 2; +b=1@2 +a=1@2, a=2@3<1@2 a=3@4<2@3 -b@5<1@2, p5, +c=1@6
            valid;        * 0; a=3@4 -b@5
            valid;        a 0; p3, a=3@4, p6
            reliable;     * 2; +b=1@2 +a=1@2, a=2@3, -b@5
            reliable;     * 2; +b=1@2 +a=1@2, a=3@4
            reliable;     * 2; +b=1@2
            reliable;     b 2; +b=1@2, p5
            reliable;     a 0; p3, p4
            resumable;    b 2; -b@5
            resumable;    b 3; +b=1@2
            filter;       b 2; +b=1@2 +a=1@2
            ordered;      * 2; +a=1@2 +b=1@2
            ordered;      * 4; -b@5 a=3@4
            unique;       b 2; +b=1@2, +b=1@2
            atomic;       * 2; +b=1@2, +a=1@2
            bookmarkable; b 2; p2, +b=1@2
            bookmarkable; b 2; +b=1@2 -b@5, p4
            phantom;      c 2; +c=7@6
            phantom;      a 4; a=3@4 a=2@7 a=2@8
            create-flag;  a 4; +a=3@4
            create-flag;  * 2; +b=1@2 a=1@2
            prev-value;   a 3; a=2@3 a=3@4<1@2
            prev-value;   b 3; -b@5<9@2
            """)
    void watches_are_compared_with_the_writes(String expected, String request, String stream) throws IOException {
        String done = "'Txn': {'Results': [{'Deleted': 1}]}, 'Revision': ";
        Path file = write(
                "client-1",
                operation(
                                0,
                                10,
                                20,
                                txn("", put("b", "1", 0) + ", " + put("a", "1", 0)),
                                "'Txn': {'Results': [{}, {}]}, 'Revision': 2")
                        + operation(0, 30, 40, txn("", put("a", "2", 0)), "'Error': 'timeout'")
                        + operation(1, 50, 60, txn("", put("a", "3", 0)), done + 4)
                        + operation(
                                1, 70, 80, txn("", "{'Type': 'delete-operation', 'Delete': {'Key': 'b'}}"), done + 5)
                        + operation(1, 90, 100, txn("", put("c", "1", 0)), done + 6)
                        + operation(
                                1, 110, 120, "'Type': 'range', 'Range': {'Start': 'b'}", "'Range': {}, 'Revision': 6"));
        String keys = request.startsWith("*") ? "'WithPrefix': true" : "'Key': '" + request.charAt(0) + "'";
        String watch = "{'Request': {" + keys + ", 'WithPrevKV': true, 'Revision': " + request.substring(2)
                + "}, 'Responses': "
                + Stream.of(stream.split(", ")).map(EtcdReportTest::response).toList() + "}";
        Files.writeString(file.resolveSibling("watch.json"), watch.replace('\'', '"'));

        CheckResult result = judged(report);

        assertThat(
                        result.anomalies().isEmpty()
                                ? result.verdict().name().toLowerCase(Locale.ROOT)
                                : result.anomalies().get(0).kind())
                .as(result.reason())
                .isEqualTo(expected);
    }

    private static String response(String words) {
        return words.startsWith("p")
                ? "{'IsProgressNotify': true, 'Revision': " + words.substring(1) + "}"
                : "{'Events': "
                        + Stream.of(words.split(" "))
                                .map(event -> event.replaceAll(
                                                "<(.)@(.)",
                                                ", 'PrevValue': {'Value': {'Value': '$1'}, 'ModRevision': $2}")
                                        .replaceAll(
                                                "(.)=(.)@",
                                                "'Type': 'put-operation', 'Key': '$1', 'Value': {'Value': '$2'}@")
                                        .replaceAll("^-(.)", "'Type': 'delete-operation', 'Key': '$1'")
                                        .replace("@", ", 'Revision': ")
                                        .replace("+", "'IsCreate': true, "))
                                .map(fields -> "{" + fields + "}")
                                .toList()
                        + "}";
    }

    @Test
    void a_damaged_operation_is_refused_with_its_file_and_line() throws IOException {
        write("client-1", FIRST);
        Path second = write("client-2", SECOND.replace("leaseRevoke", "leaseSteal"));

        assertThatThrownBy(() -> judged(report))
                .isInstanceOf(HarnessFailure.class)
                .hasMessage(
                        second
                                + " line 15: this is not an operation of an etcd report: there is no request of type leaseSteal.");
    }
}
