package io.minos.scenarios.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Judgement;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import io.minos.reports.finding.RunFindings;
import io.minos.scenarios.launch.console.Conclusion;
import io.minos.scenarios.scenario.ScenarioCopy;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the reader of each text learns about a node that cannot start after a power cut. */
class FailedStartTest {
    private static final String NOTE = " \"process\":\"runner\",\"type\":\"info\",\"f\":";
    private static final String FAULT = " \"process\":\"nemesis\",\"type\":\"info\",\"f\":";
    private static final String HISTORY = """
            0 NOTE 'run','value':{'historyVersion':1,'seed':7,'scenario':'mine','version':'0.3.0','target':'kv',\
            'started':'2026-01-01T10:00:00Z'}
            100 NOTE 'node-state','value':{'node':'n1','state':'started'}
            200 NOTE 'phase','value':{'name':'load'}
            300 'process':'0','node':'n1','type':'invoke','f':'write','value':{'key':'r/0','value':'a'}
            400 'process':'0','node':'n1','type':'ok','f':'write','value':{'key':'r/0','value':'a'}
            3000 FAULT 'fault-inject','value':{'id':'f1','kind':'power-cut','target':['n1'],'parameters':{},\
            'traits':['ends-process','crashes','loses-unsynced-data']}
            3100 NOTE 'node-state','value':{'node':'n1','state':'exited','requested':true,'status':137}
            3200 FAULT 'fault-active','value':{'id':'f1','effective':true,'evidence':[{'what':'disk','node':'n1',\
            'dropped':[{'change':'write','path':'wal'},{'change':'write','path':'<b>.snap'}]}]}
            4000 FAULT 'fault-healed','value':{'id':'f1','evidence':[],'effective':true}
            4100 START
            4300 EXIT
            5100 START
            5300 EXIT
            """.replace(
                    "START", "NOTE 'node-state','value':{'node':'n1','state':'started'}")
            .replace(
                    "EXIT",
                    "NOTE 'node-state','value':{'node':'n1','state':'exited','requested':false,'status':1,"
                            + "'logged':'cannot read <b>.snap'}")
            .replace('\'', '"')
            .replace(" NOTE ", NOTE)
            .replace(" FAULT ", FAULT);
    private static final String LOG = """
            2026-01-01 10:00:02.900 saving a snapshot
            + kv serve
            2026-01-01 10:00:04.200 loading
            2026-01-01 10:00:04.250 cannot read <b>.snap
            + kv serve
            2026-01-01 10:00:05.250 cannot read <b>.snap
            """;

    @TempDir
    private Path directory;

    private Path run;
    private Judgement judgement;

    @BeforeEach
    void judge() throws IOException {
        run = directory.resolve("run");
        judgement = LostWriteRun.judged(run, HISTORY, LOG);
        Files.writeString(run.resolve(ScenarioCopy.FILE), LostWriteRun.SCENARIO);
    }

    @Test
    void the_console_has_the_title_the_fatal_line_the_count_and_the_files() {
        var out = new StringWriter();
        Conclusion.print(new PrintWriter(out, true), judgement);

        assertThat(out.toString())
                .contains(
                        "INVALID: Failed start: n1 cannot start after a power cut.",
                        "cannot read <b>.snap",
                        "n1 crashed 2 times in the same way.",
                        "on n1: <b>.snap (1 write",
                        "saving a snapshot")
                .doesNotContain("no fault");
    }

    @Test
    void a_headline_quotes_only_the_message_of_a_structured_entry() {
        Judgement panics = LostWriteRun.judged(
                directory.resolve("json"),
                HISTORY,
                "{\"level\":\"panic\",\"ts\":\"2026-01-01T10:00:04.250Z\",\"msg\":\"no snapshot\",\"index\":7}\n");

        assertThat(Headline.of(panics).sentence())
                .contains("n1 logged: no snapshot.")
                .doesNotContain("level");
    }

    @Test
    void the_head_of_the_report_has_them_as_text() throws IOException {
        String page = Files.readString(Reports.write(run, judgement).html());

        assertThat(page.substring(0, page.indexOf("</header>")))
                .contains("n1 cannot start after a power cut.", "n1 crashed 2 times", "on n1: &lt;b&gt;.snap (1 write");
    }

    @Test
    void the_draft_has_them_and_quotes_the_crash_once() throws IOException {
        Path issue = Shrinking.ofFinding(run, RunFindings.of(judgement).get(0).id())
                .within(Duration.ZERO)
                .into(directory.resolve("out"), (file, place, end) -> judgement)
                .issue();

        assertThat(Files.readString(issue))
                .startsWith("# kv: a node cannot start after a power cut: cannot read")
                .contains(
                        "n1 crashed 2 times",
                        ".snap (1 write from byte 0), wal",
                        "saving a snapshot",
                        "04.200 loading\n4.250 s  2026-01-01 10:00:04.250 cannot read <b>.snap\n```")
                .containsOnlyOnce("exits by itself");
    }
}
