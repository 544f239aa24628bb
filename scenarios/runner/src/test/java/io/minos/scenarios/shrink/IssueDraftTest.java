package io.minos.scenarios.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Judgement;
import io.minos.reports.Exhibit;
import io.minos.reports.RunFacts;
import io.minos.reports.finding.RunFindings;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IssueDraftTest {
    private static final String START = """
            0 NOTE 'run','value':{'historyVersion':1,'target':'kv','started':'2026-01-01T10:00:00Z'}
            100 NOTE 'node-state','value':{'node':'n1','state':'started'}
            500 NOTE 'phase','value':{'name':'load'}
            """;

    @TempDir
    private Path directory;

    private Judgement judgement;

    private static String add(int millis, String key) {
        return """
                %d 'process':'0','node':'n1','type':'invoke','f':'add','value':{'key':'%s','value':'e'}
                %d 'process':'0','node':'n1','type':'ok','f':'add','value':{'key':'%2$s','value':'e'}
                """.formatted(millis, key, millis + 10);
    }

    /** Returns a read that finds {@code s/0/1} if the count is one, and nothing if it is zero. */
    private static String read(int millis, int count) {
        return """
                %d 'process':'1','node':'n1','type':'invoke','f':'members','value':{'prefix':'s/0/'}
                %d 'process':'1','node':'n1','type':'ok','f':'members','value':{'prefix':'s/0/','kvs':[%s],'count':%d}
                """.formatted(millis, millis + 10, "{'key':'s/0/1','value':'e'}".repeat(count), count);
    }

    /** Returns a power cut whose heal begins after 100 ms. The node starts after 300 ms, and serves after 600 ms. */
    private static String powerCut(int millis) {
        return """
                %1$d FAULT 'fault-inject','value':{'id':'f%1$d','kind':'power-cut','target':['n1'],'parameters':{},\
                'traits':['ends-process','crashes','loses-unsynced-data']}
                %1$d NOTE 'node-state','value':{'node':'n1','state':'exited','requested':true,'status':137}
                %1$d FAULT 'fault-active','value':{'id':'f%1$d','evidence':[{'what':'disk','detail':'n1 lost nothing'}]}
                %2$d FAULT 'fault-heal','value':{'id':'f%1$d'}
                %3$d NOTE 'node-state','value':{'node':'n1','state':'started'}
                %4$d NOTE 'node-state','value':{'node':'n1','state':'ready'}
                %4$d FAULT 'fault-healed','value':{'id':'f%1$d','evidence':[],'effective':true}
                """.formatted(millis, millis + 100, millis + 300, millis + 600);
    }

    private static String episode(int fromMillis, int untilMillis) {
        return """
                %2$d NOTE 'episode','value':{'number':1,'name':'cut','beganNanos':%1$d000000,'endedNanos':%2$d000000,\
                'awaited':[],'signs':[],'missed':'','recovered':true}
                """.formatted(fromMillis, untilMillis);
    }

    private String draft(String events, String log) throws IOException {
        String history = (START + events)
                .lines()
                .sorted(Comparator.comparingInt(line -> Integer.parseInt(line.split(" ", 2)[0])))
                .collect(Collectors.joining("\n"))
                .replace("NOTE ", "'process':'runner','type':'info','f':")
                .replace("FAULT ", "'process':'nemesis','type':'info','f':")
                .replace('\'', '"');
        Path run = directory.resolve("run");
        judgement = LostWriteRun.judged(run, history, log);
        Files.createDirectories(run.resolve("nodes/n1.crashed"));
        return Files.readString(Shrinking.ofFinding(
                        run, RunFindings.of(judgement).get(0).id(), ScenarioFile.parse("f", LostWriteRun.SCENARIO))
                .within(Duration.ZERO)
                .into(directory.resolve("out"), (file, place, end) -> judgement)
                .issue());
    }

    @Test
    void a_loss_after_a_restart_has_the_last_sighting_the_restart_and_what_the_node_recovered() throws IOException {
        String banner = IntStream.range(0, 10)
                        .mapToObj(i -> "TIME option x" + (char) ('a' + i) + " is set\n")
                        .collect(Collectors.joining())
                + "TIME replayed 0 writes\n";
        String log = banner.replace("TIME", "2026-01-01 10:00:00.200") + "2026-01-01 10:00:00.300 stepping down\n"
                + "2026-01-01 10:00:02.500 stepping down\n" + banner.replace("TIME", "2026-01-01 10:00:03.400");

        assertThat(draft(add(1000, "s/0/1") + read(2000, 1) + powerCut(3000) + read(4000, 0), log))
                .containsSubsequence(
                        "1. **1.000 s** Client 0",
                        "2. **2.000 s** Client 1",
                        "3. **3.000 s** The power",
                        "4. **3.300 s** n1 is started again",
                        "5. **3.600 s** n1 is first seen to serve",
                        "6. **4.000 s** Client 1",
                        "first in step 6.",
                        "Last seen by step 2.",
                        "2.500 s  2026-01-01 10:00:02.500 stepping down",
                        "3.400 s  2026-01-01 10:00:03.400 replayed 0 writes",
                        "files that the crash left")
                .doesNotContain("lost nothing", "Known by", "10:00:00.200", "10:00:00.300");
    }

    @Test
    void of_a_repeated_episode_the_steps_have_the_whole_failing_repetition_and_no_other() throws IOException {
        assertThat(draft(
                        powerCut(1000)
                                + episode(900, 1900)
                                + powerCut(2000)
                                + episode(1950, 2900)
                                + powerCut(3000)
                                + add(3800, "s/0/1")
                                + powerCut(4000)
                                + read(4700, 0)
                                + episode(2950, 4900),
                        ""))
                .contains(
                        "1. **3.000 s** The power",
                        "**4.000 s** The power",
                        "omits 2 earlier faults: the run had played the same episode 2 times before.");
    }

    @Test
    void the_draft_and_the_console_show_the_earliest_of_equally_small_examples() throws IOException {
        String draft = draft(add(1000, "s/0/2") + add(2000, "s/0/1") + read(3000, 0), "");

        assertThat(Exhibit.first(judgement).orElseThrow().anomaly().key()).isEqualTo("s/0/2");
        assertThat(draft).contains("s/0/2 is lost").doesNotContain("s/0/1");
    }

    @Test
    void the_files_of_a_crash_are_not_offered_for_a_violation_before_it() throws IOException {
        assertThat(draft(add(1000, "s/0/1") + read(2000, 0) + powerCut(3000), ""))
                .doesNotContain("crash left");
        assertThat(RunFacts.recover(directory.resolve("run"), judgement)).isEmpty();
    }

    @Test
    void a_request_that_failed_has_the_words_of_the_store() throws IOException {
        String failed = add(1000, "s/0/1").replace("'ok',", "'fail','error':'abort','errorText':'not the leader',");

        assertThat(draft(failed + read(2000, 1), "")).contains("It fails at 1.010 s with `abort: not the leader`.");
    }

    @Test
    void a_response_with_many_keys_shows_the_key_of_the_violation() throws IOException {
        String write = """
                %d 'process':'0','node':'n1','type':'invoke','f':'write','value':{'key':'r/3','value':'%s'}
                %d 'process':'0','node':'n1','type':'ok','f':'write','value':{'key':'r/3','value':'%2$s'}
                """;
        String kvs = IntStream.range(3, 9)
                .mapToObj(key -> "{'key':'r/" + key + "','value':'old'}")
                .collect(Collectors.joining(","));
        String others = IntStream.range(4, 9)
                .mapToObj(key ->
                        write.formatted(600 + 20 * key, "old", 610 + 20 * key).replace("r/3", "r/" + key))
                .collect(Collectors.joining());

        assertThat(draft(
                        others
                                + write.formatted(1_000, "old", 1_010)
                                + write.formatted(1_100, "new", 1_110)
                                + """
                1200 'process':'1','node':'n1','type':'invoke','f':'final-read','value':{'prefix':'r/'}
                1210 'process':'1','node':'n1','type':'ok','f':'final-read','value':{'prefix':'r/','kvs':[%s],'count':6}
                """.formatted(kvs),
                        ""))
                .contains("Among them is `r/3=old`");
    }
}
