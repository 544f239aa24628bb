package io.minos.checker.finding;

import static io.minos.checker.finding.Script.kv;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.Judge;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A rule that repeats a part of the verifier's store needs a history that only it decides. The verifier replays no watch,
 * lease or lock of a store with weaker reads, and nothing at all beside a violation that is no allowed step.
 */
class RulesBeyondTheCertificateTest {
    private static final String PROMISES =
            "'promises':{'reads':'%s','isolation':'%s','durable':true,'settleMillis':10000}";
    private static final String SEQUENTIAL = PROMISES.formatted("sequential", "serializable");
    private static final String TWO_WRITES = "'ops':[['w','t/a','1'],['w','t/b','1']]";

    @TempDir
    Path directory;

    private static String put(String key, String value, long create, long mod, long version) {
        return "{'type':'put','kv':" + kv(key, value, create, mod, version, 0) + "}";
    }

    private static Script watching(String prefix) {
        return new Script(SEQUENTIAL)
                .watch("'prefix':'" + prefix + "','startRevision':2")
                .deliver("'revision':1,'created':true,'events':[]");
    }

    private static Script grant(Script script, long lease, long revision) {
        return script.ok("lease-grant", "'lease':" + lease + ",'ttl':10", "'granted':10", revision);
    }

    private static Script read(Script script, String value, long mod, long version, long revision) {
        return script.ok("read", "'key':'r/a'", "'kv':" + kv("r/a", value, 2, mod, version, 0), revision);
    }

    /** The read has a wrong version, which a waiver or a baseline may accept. */
    private static Script afterAnotherViolation() {
        return read(new Script("").write("r/a", "1", 2), "1", 2, 7, 2);
    }

    private static Script afterStaleRead() {
        return read(new Script("").write("r/a", "1", 2).write("r/a", "2", 3), "1", 2, 1, 3);
    }

    private static Script ofOneClient(
            Script script, String node, String f, String request, String response, long revision) {
        String at = ",'node':'" + node + "'";
        return script.line("800", "invoke", f, "'key':'r/a'," + request, at)
                .line(
                        "800",
                        "ok",
                        f,
                        "'key':'r/a'," + request + response,
                        at + ",'facts':{'revision':" + revision + "}");
    }

    // Long because: it is a table.
    static Stream<Arguments> histories() {
        return Stream.of(
                arguments(
                        "watch",
                        "reliable",
                        watching("r/")
                                .write("r/a", "1", 2)
                                .write("r/b", "1", 3)
                                .write("r/c", "1", 4)
                                .deliver("'revision':4,'events':[" + put("r/a", "1", 2, 2, 1) + ","
                                        + put("r/c", "1", 4, 4, 1) + "]")),
                arguments(
                        "watch",
                        "reliable",
                        watching("r/")
                                .write("r/a", "1", 2)
                                .timeOut("delete", "'key':'r/a'")
                                .write("r/b", "1", 4)
                                .ok("read", "'key':'r/a'", "'kv':null", 4)
                                .deliver("'revision':4,'events':[" + put("r/a", "1", 2, 2, 1) + ","
                                        + put("r/b", "1", 4, 4, 1) + "]")),
                arguments(
                        "watch",
                        "reliable",
                        watching("t/")
                                .timeOut("txn", TWO_WRITES)
                                .write("t/c", "1", 3)
                                .deliver("'revision':3,'events':[" + put("t/a", "1", 2, 2, 1) + ","
                                        + put("t/c", "1", 3, 3, 1) + "]")),
                arguments(
                        "watch",
                        "ordered",
                        watching("t/")
                                .ok("txn", TWO_WRITES, "", 2)
                                .deliver("'revision':2,'events':[" + put("t/b", "1", 2, 2, 1) + ","
                                        + put("t/a", "1", 2, 2, 1) + "]")),
                arguments(
                        "watch",
                        "unique",
                        new Script(SEQUENTIAL)
                                .watch("'prefix':'r/','startRevision':0")
                                .deliver("'revision':0,'created':true,'events':[]")
                                .write("r/a", "1")
                                .deliver("'revision':0,'events':[" + put("r/a", "1", 0, 0, 0) + ","
                                        + put("r/a", "1", 0, 0, 0) + "]")),
                arguments(
                        "lease",
                        "outlives",
                        grant(new Script(""), 7, 1)
                                .ok("lease-put", "'key':'l/a','value':'1','lease':7", "", 2)
                                .sleep(60)
                                .ok("read", "'key':'l/a'", "'kv':" + kv("l/a", "1", 2, 2, 1, 7), 2)),
                arguments(
                        "lease",
                        "gone",
                        grant(new Script(SEQUENTIAL), 7, 1)
                                .ok("lease-put", "'key':'l/a','value':'1','lease':7", "", 2)
                                .ok("read", "'key':'l/a'", "'kv':null", 3)),
                arguments(
                        "lock",
                        "two-holders",
                        grant(grant(new Script(SEQUENTIAL), 7, 0), 8, 0)
                                .ok(
                                        "lock-try",
                                        "'lock':'k/','key':'k/7','lease':7",
                                        "'entered':true,'create':0,'owner':" + kv("k/7", ""))
                                .ok(
                                        "lock-try",
                                        "'lock':'k/','key':'k/8','lease':8",
                                        "'entered':true,'create':0,'owner':" + kv("k/8", ""))),
                arguments(
                        "revision",
                        "shared",
                        new Script(PROMISES.formatted("linearizable", "snapshot-isolation"))
                                .ok("txn", "'ops':[['w','t/a','1']]", "", 2)
                                .ok("txn", "'ops':[['w','t/b','1']]", "", 2)),
                arguments("revision", "gap", afterAnotherViolation().write("r/b", "1", 9)),
                arguments(
                        "compaction",
                        "served-below",
                        afterAnotherViolation()
                                .write("r/b", "1", 3)
                                .ok("compact", "'revision':3", "", 3)
                                .ok("read-at", "'key':'r/b','revision':2", "'kv':null", 3)),
                arguments(
                        "compaction",
                        "inexact",
                        afterAnotherViolation()
                                .write("r/a", "2", 3)
                                .ok("compact", "'revision':2", "", 3)
                                .ok("read-at", "'key':'r/a','revision':3", "'kv':" + kv("r/a", "1", 2, 2, 1, 0), 3)),
                arguments(
                        "serializable-reads",
                        "never-was",
                        afterAnotherViolation()
                                .write("r/a", "2", 3)
                                .ok(
                                        "read",
                                        "'key':'r/a','serializable':true",
                                        "'kv':" + kv("r/a", "1", 2, 2, 1, 0),
                                        3)),
                arguments(
                        "durability",
                        "lost",
                        afterStaleRead()
                                .write("r/a", "3", 4)
                                .ok(
                                        "final-read",
                                        "'prefix':'r/','serializable':false",
                                        "'count':1,'kvs':[" + kv("r/a", "2", 2, 3, 2, 0) + "]",
                                        4)),
                arguments(
                        "session",
                        "own-write",
                        ofOneClient(
                                ofOneClient(afterStaleRead(), "n1", "write", "'value':'3'", "", 4),
                                "n2",
                                "read",
                                "'serializable':false",
                                ",'kv':" + kv("r/a", "2", 2, 3, 2, 0),
                                4)),
                arguments(
                        "fresh-reads",
                        "stale",
                        new Script(PROMISES.formatted("linearizable", "strict-serializable"))
                                .write("r/a", "1")
                                .write("r/a", "2")
                                .read("r/a", "1")
                                .write("r/a", "3")
                                .read("r/a", "2")
                                .read("r/a", "3")));
    }

    @ParameterizedTest(name = "{index} {0}/{1}")
    @MethodSource("histories")
    void only_the_rule_finds_the_violation(String check, String kind, Script script) {
        History history = HistoryReader.read(script.writeTo(directory));
        CheckSelection all = CheckSelection.forRun(history, CheckContext.NONE);
        var others = new CheckSelection(
                all.checks().stream().filter(one -> !one.name().equals(check)).toList(), all.skipped());

        Anomaly found = Script.check(Script.judge(history), check).anomalies().stream()
                .filter(one -> one.kind().equals(kind))
                .toList()
                .getLast();
        List<CheckResult> withoutRule = new Judge(Runnable::run, Duration.ofSeconds(30)).upToViolation(history, others);

        assertThat(withoutRule)
                .flatMap(CheckResult::anomalies)
                .noneMatch(other ->
                        other.impossible().operation() == found.impossible().operation());
    }
}
