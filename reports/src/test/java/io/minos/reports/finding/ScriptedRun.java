package io.minos.reports.finding;

import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.verdict.Judgement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the history of a store without revisions, one event in each millisecond, and has it judged. */
final class ScriptedRun {
    private final List<String> lines = new ArrayList<>();
    private long millis;
    private int faults;

    ScriptedRun() {
        this("");
    }

    /** @param facts further fields of the first line, each after a comma */
    ScriptedRun(String facts) {
        event("runner", "", "info", "run", "'historyVersion':1,'target':'toy','nodes':['n1','n2']" + facts);
    }

    ScriptedRun event(String process, String node, String type, String f, String value) {
        lines.add("{'index':%d,'time':%d,'process':'%s',%s'type':'%s','f':'%s','value':{%s}}"
                .formatted(
                        lines.size(),
                        1_000_000 * millis++,
                        process,
                        node.isEmpty() ? "" : "'node':'" + node + "',",
                        type,
                        f,
                        value));
        return this;
    }

    ScriptedRun at(int second) {
        millis = second * 1000L;
        return this;
    }

    ScriptedRun call(String node, String f, String request, String response) {
        return event("0", node, "invoke", f, request).event("0", node, "ok", f, request + response);
    }

    ScriptedRun write(String key, int value) {
        return call("n1", "write", "'key':'%s','value':'%d'".formatted(key, value), "");
    }

    ScriptedRun writeAtOnce(String key, int one, int other) {
        String request = "'key':'%s','value':'%d'".formatted(key, one);
        return event("1", "n1", "invoke", "write", request).write(key, other).event("1", "n1", "ok", "write", request);
    }

    ScriptedRun compareAndSet(String key, int from, int to) {
        return call("n1", "cas", "'key':'%s','expect':'%d','value':'%d'".formatted(key, from, to), ",'succeeded':true");
    }

    ScriptedRun read(String node, String key, Integer value) {
        return call(
                node,
                "read",
                "'key':'" + key + "'",
                value == null ? ",'kv':null" : ",'kv':{'key':'%s','value':'%d'}".formatted(key, value));
    }

    /** Reads x through each node in turn, which gives these values. */
    ScriptedRun finalReads(boolean serializable, int... values) {
        for (int node = 0; node < values.length; node++) {
            call(
                    "n" + (node + 1),
                    "final-read",
                    "'prefix':'x','serializable':" + serializable,
                    ",'count':1,'kvs':[{'key':'x','value':'" + values[node] + "'}]");
        }
        return this;
    }

    ScriptedRun add(String node, int from, int to) {
        IntStream.range(from, to).forEach(i -> call(node, "add", "'key':'s/%03d','value':'v'".formatted(i), ""));
        return this;
    }

    /** Reads the set, which has the elements below this one. */
    ScriptedRun members(String node, int count) {
        return call(
                node,
                "members",
                "'prefix':'s/'",
                ",'count':" + count
                        + IntStream.range(0, count)
                                .mapToObj("{'key':'s/%03d','value':'v'}"::formatted)
                                .collect(Collectors.joining(",", ",'kvs':[", "]")));
    }

    ScriptedRun inject(String kind, String node) {
        return event(
                "nemesis",
                "",
                "info",
                "fault-inject",
                "'id':'f%d','kind':'%s','target':['%s']".formatted(++faults, kind, node));
    }

    ScriptedRun heal() {
        return event("nemesis", "", "info", "fault-healed", "'id':'f" + faults + "','effective':true");
    }

    ScriptedRun fault(int second, String kind) {
        return at(second).inject(kind, "n1").at(second + 1).heal().at(second + 3);
    }

    /** Returns the judgement as it is read from its file. */
    Judgement judged(Path directory) throws IOException {
        History history = HistoryReader.read(Files.writeString(
                directory.resolve("history.jsonl"), String.join("\n", lines).replace('\'', '"') + "\n"));
        Path file = directory.resolve("result.json");
        JudgementFile.write(new Judge(Runnable::run, Duration.ofMinutes(1)).judgeRun(history, CheckContext.NONE), file);
        return JudgementFile.read(file);
    }
}
