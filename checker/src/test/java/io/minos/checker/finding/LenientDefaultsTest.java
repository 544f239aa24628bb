package io.minos.checker.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A weak guarantee excuses only what its author can be taken to have meant. */
class LenientDefaultsTest {
    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0}: {1} under {2} {3} {4}")
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            UNKNOWN; true;  client-latency; "";                         ""
            VALID;   false; client-latency; "";                         ""
            VALID;   true;  kill;           "";                         ""
            UNKNOWN; true;  partition;      "";                         ""
            VALID;   true;  partition;      ,'lostUnder':['partition']; ""
            INVALID; true;  partition;      ,'lostUnder':['kill'];      ""
            VALID;   true;  partition;      "";                         ,'command':'an older minos'
            UNKNOWN; true;  client-latency; "";                         ,'command':'an older minos'
            """)
    void only_a_crash_loses_writes_by_default(
            Verdict expected, boolean isLost, String fault, String lostUnder, String header) {
        Script script = new Script("'promises':{'reads':'linearizable','isolation':'strict-serializable',"
                        + "'durable':false,'settleMillis':1000" + lostUnder + "}" + header)
                .write("r/x", "a")
                .write("r/x", "b")
                .read("r/x", "b")
                .fault(fault)
                .sleep(5);

        Judgement judgement = script.read("r/x", isLost ? "a" : "b").judge(directory);

        assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(expected);
        assertThat(judgement.reason().contains("promises.lostUnder")).isEqualTo(expected == Verdict.UNKNOWN);
    }

    @ParameterizedTest(name = "{0}: a read of {1}, unstated {2}")
    @CsvSource({"UNKNOWN, aborted, true", "VALID, committed, true", "VALID, aborted, false", "INVALID, unsent, true"})
    void eventual_reads_allow_no_dirty_read_by_default(Verdict expected, String value, boolean isUnstated) {
        Script script = new Script("'promises':{'reads':'eventual','isolation':'read-uncommitted','durable':true,"
                        + "'settleMillis':1000,'isolationUnstated':" + isUnstated + "}")
                .ok("txn", "'ops':[['w','t/x','committed']]", "")
                .line("90", "invoke", "txn", "'ops':[['w','t/x','aborted']]", "");
        read(script, value)
                .line("90", "fail", "txn", "'ops':[['w','t/x','aborted']]", "")
                .sleep(5);

        Judgement judgement = read(read(script, "committed"), "committed").judge(directory);

        assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(expected);
        assertThat(judgement.reason().contains("promises.isolation")).isEqualTo(expected == Verdict.UNKNOWN);
    }

    private static Script read(Script script, String value) {
        return script.ok("txn", "'ops':[['r','t/x',null]]", "'ops':[['r','t/x','" + value + "']]");
    }
}
