package io.minos.checker.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.Judge;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes a history as a user's own client would, and runs the checks that it selects. */
abstract class OwnClientFixture {
    final List<String> lines = new ArrayList<>(
            List.of("{'index':0,'time':0,'process':'runner','type':'info','f':'run','value':{'historyVersion':1}}"));
    private long nanos;
    int process;

    void read(String value) {
        ok("read", "'key':'a'", ",'kv':{'key':'a','value':'" + value + "'}");
    }

    void countToTen() {
        for (int sum = 1; sum <= 10; sum++) {
            ok("counter-add", "'key':'c','delta':1", "");
            counter(sum);
        }
    }

    void counter(int value) {
        ok("counter-read", "'key':'c'", ",'value':" + value);
    }

    void openAndMoveTen() {
        ok("open-accounts", "'accounts':['a/x','b/y'],'balance':20", "");
        for (int moved = 1; moved <= 10; moved++) {
            ok("transfer", "'from':'b/y','to':'a/x','amount':1", ",'succeeded':true");
            balances(20 + moved, 20 - moved);
        }
    }

    void guarantee(String reads, String isolation) {
        String promises = "{'reads':'" + reads + "','isolation':'" + isolation + "','durable':true,'settleMillis':1}";
        lines.set(0, lines.get(0).replace("'historyVersion':1", "'historyVersion':1,'promises':" + promises));
    }

    void balanceOfX(int x) {
        ok("balances", "'accounts':['a/x']", ",'balances':[{'account':'a/x','balance':" + x + "}]");
    }

    void writeAndRead() {
        ok("write", "'key':'a','value':'1'", "");
        ok("read", "'key':'a'", ",'kv':{'key':'a','value':'1'}");
    }

    void balances(int x, int y) {
        ok(
                "balances",
                "'accounts':['a/x','b/y']",
                ",'balances':[{'account':'a/x','balance':" + x + "},{'account':'b/y','balance':" + y + "}]");
    }

    void ok(String f, String arguments, String response) {
        event("invoke", f, arguments);
        event("ok", f, arguments + response);
    }

    void indeterminate(String f, String arguments) {
        event("invoke", f, arguments);
        event("info", f, arguments);
        process++;
    }

    void settle() {
        nanos += 1_000_000;
    }

    void event(String type, String f, String value) {
        lines.add("{'index':%d,'time':%d,'process':'%d','type':'%s','f':'%s','value':{%s}}"
                .formatted(lines.size(), ++nanos, process, type, f, value));
    }

    void assertOnly(String check, Verdict verdict, String reason) {
        assertThat(notValid()).singleElement().satisfies(result -> {
            assertThat(result.check()).isEqualTo(check);
            assertThat(result.verdict()).isEqualTo(verdict);
            assertThat(result.reason()).contains(reason);
        });
    }

    History history() {
        byte[] text = (String.join("\n", lines).replace('\'', '"') + "\n").getBytes(UTF_8);
        return HistoryReader.read(Path.of("history.jsonl"), new ByteArrayInputStream(text));
    }

    List<CheckResult> notValid() {
        History history = history();
        return new Judge(Runnable::run, Duration.ofMinutes(5))
                .judge(history, CheckSelection.forRun(history, CheckContext.NONE), Map.of()).checks().stream()
                        .filter(result -> result.verdict() != Verdict.VALID)
                        .toList();
    }
}
