package io.minos.reports.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.verdict.Judgement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The findings of a store that has neither revisions nor a profile. */
class PlainStoreFindingsTest {

    @TempDir
    Path directory;

    /** Returns the findings of a history that writes 1 and 2, and then has this request and response. */
    private List<String> findings(String f, String request, String response, String... log) throws IOException {
        List<String> lines = new ArrayList<>(List.of("{'index':0,'time':0,'process':'runner','type':'info','f':'run',"
                + "'value':{'historyVersion':1,'nodes':['n1'],'routineStackTraces':false}}"));
        for (String fields :
                List.of(",'value':'1'", ",'value':'1'", ",'value':'2'", ",'value':'2'", request, request + response)) {
            int at = lines.size();
            lines.add("{'index':%d,'time':%d,'process':'0','node':'n1','type':'%s','f':'%s','value':{'key':'x'%s}}"
                    .formatted(at, at, at % 2 == 1 ? "invoke" : "ok", at < 5 ? "write" : f, fields));
        }
        History history = HistoryReader.read(Files.writeString(
                directory.resolve("history.jsonl"), String.join("\n", lines).replace('\'', '"') + "\n"));
        var judge = new Judge(Runnable::run, Duration.ofMinutes(1));
        Judgement judgement = log.length == 0
                ? judge.judgeRun(history, CheckContext.NONE)
                : judge.judge(history, List.of(new NodeLogs(Map.of("n1", () -> Stream.of(log)))));
        return RunFindings.of(judgement).stream().map(RunFinding::id).toList();
    }

    @Test
    void three_bugs_of_a_register_have_three_names() throws IOException {
        assertThat(findings("read", "", ",'kv':{'key':'x','value':'1'}")).containsExactly("stale-read");
        assertThat(findings("cas", ",'expect':'2','value':'3'", ",'succeeded':false"))
                .containsExactly("wrong-refusal");
        assertThat(findings("cas", ",'expect':'1','value':'3'", ",'succeeded':true"))
                .containsExactly("lost-update");
    }

    @Test
    void a_traceback_is_named_by_its_exception() throws IOException {
        assertThat(findings(
                        "write",
                        ",'value':'3'",
                        "",
                        "Traceback (most recent call last):",
                        "  File \"a.py\"",
                        "KeyError: 7"))
                .containsExactly("stack-trace: KeyError: #");
    }
}
