package io.minos.checker.finding;

import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.Judge;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Writes a history whose operations follow each other. Values are JSON with single quotes and without outer braces. */
final class Script {
    private final List<String> lines = new ArrayList<>();
    private long millis;
    private int faults;

    Script(String header) {
        note("run", "'historyVersion':1" + (header.isEmpty() ? "" : "," + header));
    }

    static String kv(String key, String value) {
        return "{'key':'" + key + "','value':'" + value + "'}";
    }

    static String kv(String key, String value, long create, long mod, long version, long lease) {
        return "{'key':'%s','value':'%s','create':%d,'mod':%d,'version':%d,'lease':%d}"
                .formatted(key, value, create, mod, version, lease);
    }

    Script line(String process, String type, String f, String value, String more) {
        lines.add("{'index':%d,'time':%d,'process':'%s','type':'%s','f':'%s','value':{%s}%s}"
                .formatted(lines.size(), millis++ * 1_000_000, process, type, f, value, more)
                .replace('\'', '"'));
        return this;
    }

    Script note(String f, String value) {
        return line(f.startsWith("fault") ? "nemesis" : "runner", "info", f, value, "");
    }

    private Script call(String type, String f, String request, String response, String more) {
        String process = Integer.toString(lines.size());
        return line(process, "invoke", f, request, "")
                .line(process, type, f, request + (response.isEmpty() ? "" : "," + response), more);
    }

    Script ok(String f, String request, String response) {
        return call("ok", f, request, response, "");
    }

    Script ok(String f, String request, String response, long revision) {
        return call("ok", f, request, response, ",'facts':{'revision':" + revision + "}");
    }

    Script fail(String f, String request, String error) {
        return call("fail", f, request, "", ",'error':'" + error + "'");
    }

    Script timeOut(String f, String request) {
        return call("info", f, request, "", ",'error':'timeout'");
    }

    Script write(String key, String value) {
        return ok("write", "'key':'" + key + "','value':'" + value + "'", "");
    }

    Script write(String key, String value, long revision) {
        return ok("write", "'key':'" + key + "','value':'" + value + "'", "", revision);
    }

    Script read(String key, String value) {
        return ok("read", "'key':'" + key + "'", "'kv':" + kv(key, value));
    }

    Script watch(String request) {
        return line("900", "invoke", "watch", "'watch':'w','prevKv':false," + request, "");
    }

    Script deliver(String response) {
        return line("900", "info", "watch-response", "'watch':'w'," + response, "");
    }

    Script sleep(long seconds) {
        millis += seconds * 1000;
        return this;
    }

    /** Adds a fault, with the requests during it and after it that a pass needs. */
    Script fault(String kind) {
        String id = "'id':'f" + ++faults + "'";
        note("fault-inject", id + ",'kind':'" + kind + "','target':['n3']")
                .write("r/during", "d" + faults)
                .read("r/during", "d" + faults);
        note("fault-heal", id)
                .note("fault-healed", id + ",'effective':true,'evidence':[{'what':'test','detail':'it took effect'}]");
        return write("r/during", "a" + faults).read("r/during", "a" + faults);
    }

    Path writeTo(Path directory) {
        try {
            return Files.write(directory.resolve("history.jsonl"), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Judgement judge(History history) {
        return new Judge(Runnable::run, Duration.ofSeconds(30)).judgeRun(history, CheckContext.NONE);
    }

    Judgement judge(Path directory) {
        return judge(HistoryReader.read(writeTo(directory)));
    }

    static CheckResult check(Judgement judgement, String name) {
        return judgement.checks().stream()
                .filter(check -> check.check().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is not among " + judgement.checks()));
    }
}
