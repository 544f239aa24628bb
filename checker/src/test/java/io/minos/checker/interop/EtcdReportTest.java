package io.minos.checker.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.check.told.NamedCheck;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reports in the format of etcd's tests/robustness/report/client.go. */
class EtcdReportTest {
    private static final String LONG_VALUE = "a value of more than twenty bytes";
    /** By Go's hash/fnv, New32a. */
    private static final String ITS_HASH = "684236440";

    private static final String FIRST = String.join("",
            operation(0, 10, 20, "'Type': 'leaseGrant', 'LeaseGrant': {'LeaseID': 77}, 'Txn': null",
                    "'LeaseGrant': {'LeaseID': 0}, 'Revision': 1"),
            operation(0, 30, 40, txn("", put("a", "1", 77)),
                    "'Txn': {'Failure': false, 'Results': [{'KVs': null}]}, 'Revision': 2"),
            operation(0, 50, 60, txn("", put("b", LONG_VALUE, 0)),
                    "'Txn': null, 'Revision': 0, 'Error': 'context deadline exceeded'"),
            operation(2, 70, 80, "'Type': 'defragment', 'Defragment': {}", "'Defragment': {}, 'Revision': -1"));
    private static final String SECOND = String.join("",
            operation(1, 100, 110, "'Type': 'range', 'Range': {'Start': 'a', 'End': 'c', 'Limit': 0, 'Revision': 0}",
                    "'Range': {'KVs': [{'Key': 'a', 'Value': {'Value': '1'}, 'ModRevision': 2, 'Version': 1}, "
                            + "{'Key': 'b', 'Value': {'Hash': " + ITS_HASH
                            + "}, 'ModRevision': 3, 'Version': 1}], 'Count': 2}, 'Revision': 3"),
            operation(1, 120, 130, txn("{'Key': 'b', 'ExpectedRevision': 3, 'ExpectedVersion': 0}",
                    "{'Type': 'delete-operation', 'Delete': {'Key': 'b'}}"),
                    "'Txn': {'Failure': false, 'Results': [{'Deleted': 1}]}, 'Revision': 4"),
            operation(1, 140, 150, "'Type': 'leaseRevoke', 'LeaseRevoke': {'LeaseID': 77}",
                    "'LeaseRevoke': {}, 'Revision': 5"),
            operation(1, 160, 170, "'Type': 'compact', 'Compact': {'Revision': 4}", "'Compact': {}, 'Revision': -1"),
            operation(1, 180, 190, "'Type': 'compact', 'Compact': {'Revision': 3}",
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
                .contains("its watches (watch.json) place indeterminate writes, and are not checked");
        assertThat(DeclaredModel.of(HistoryFile.in(report))).contains(new DeclaredModel("etcd", null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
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
            events.add("{'Type': 'put-operation', " + kv + ", 'Revision': " + (13 - i) + "}");
            if (i < 4) kvs.add("{" + kv + ", 'ModRevision': " + (13 - i) + ", 'Version': 3}");
        }
        operations.append(operation(40, 30, 40, "'Type': 'range', 'Range': {'Start': 'k', 'End': 'l'}",
                "'Range': {'KVs': " + kvs + ", 'Count': 4}, 'Revision': 13"));
        Path file = write("client-1", operations.toString());
        String watch = "{'Request': {}, 'Responses': [{'Events': " + events + "}]}";
        Files.writeString(file.resolveSibling("watch.json"), watch.replace('\'', '"'));

        assertThat(judged(report).verdict()).isEqualTo(Verdict.VALID);
    }

    @Test
    void a_damaged_operation_is_refused_with_its_file_and_line() throws IOException {
        write("client-1", FIRST);
        Path second = write("client-2", SECOND.replace("leaseRevoke", "leaseSteal"));

        assertThatThrownBy(() -> judged(report)).isInstanceOf(HarnessFailure.class)
                .hasMessage(second + " line 15: this is not an operation of an etcd report: there is no request of type leaseSteal.");
    }
}
