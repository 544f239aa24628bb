package io.minos.scenarios.shrink;

import com.fasterxml.jackson.databind.node.TextNode;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.Reports;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.run.Run;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes and judges the directory of a run in which a leader that was cut off loses a write. */
public final class LostWriteRun {
    static final Symptom LOST = new Symptom(Fingerprint.of("set/read/lost"), "");
    static final String SCENARIO = """
            name: mine
            cluster: {target: etcd}
            workloads: [{kind: register}, {kind: set}]
            seed: 7
            faults:
              - {kind: pause, target: follower, at: 1s, for: 1s}
              - {kind: partition, target: random, at: 10s, for: 4s}
              - {kind: kill, at: 25s, for: 1s}
            """;

    private static final String HISTORY = """
            0 "process":"runner","type":"info","f":"run","value":{"historyVersion":1,"seed":7,"scenario":"mine","version":"0.2.0",\
            "target":"etcd","targetVersion":"3.6.1","imposedSettings":"snapshot-count=200","started":"2026-01-01T10:00:00Z"FACTS}
            100 "process":"runner","type":"info","f":"node-state","value":{"node":"n1","state":"started","command":"etcd --name=n1"}
            2000 "process":"runner","type":"info","f":"phase","value":{"name":"load"}
            2100 "process":"runner","type":"info","f":"leader","value":{"node":"n1","term":2}
            3000 "process":"nemesis","type":"info","f":"fault-inject","value":{"id":"f1","kind":"pause","target":["n3"],"parameters":{}}
            4500 "process":"nemesis","type":"info","f":"fault-active","value":{"id":"f1","evidence":[]}
            5500 "process":"nemesis","type":"info","f":"fault-heal","value":{"id":"f1"}
            6000 "process":"nemesis","type":"info","f":"fault-healed","value":{"id":"f1","evidence":[],"effective":true}
            14000 "process":"nemesis","type":"info","f":"fault-inject","value":{"id":"f2","kind":"partition","target":["n1"],"parameters":{}}
            14000 "process":"nemesis","type":"info","f":"fault-active","value":{"id":"f2","evidence":[]}
            14500 "process":"0","node":"n1","type":"invoke","f":"add","value":{"key":"s/0/1","value":VALUE}
            14600 "process":"0","node":"n1","type":"ok","f":"add","value":{"key":"s/0/1","value":VALUE}HEADER
            16000 "process":"runner","type":"info","f":"leader","value":{"node":"n2","term":3}
            17000 "process":"1","node":"n2","type":"invoke","f":"members","value":{"prefix":"s/0/"}
            17100 "process":"1","node":"n2","type":"ok","f":"members","value":{"prefix":"s/0/","kvs":[KVS],"count":COUNT}
            18000 "process":"nemesis","type":"info","f":"fault-heal","value":{"id":"f2"}
            18000 "process":"nemesis","type":"info","f":"fault-healed","value":{"id":"f2","evidence":[],"effective":true}
            34000 "process":"runner","type":"info","f":"phase","value":{"name":"heal"}
            """;
    private static final String LOG = """
            2026-01-01 10:00:00.200 W | a warning from before the load
            2026-01-01 10:00:15.000 I | something that nobody asks about
            2026-01-01 10:00:15.500 I | raft: 8e9e became follower at term 2
            2026-01-01 10:00:15.600 W | failed to reach 1 peer ``` password=hunter2
            2026-01-01 10:00:15.700 W | failed to reach 2 peer ``` password=hunter2
            """;

    private LostWriteRun() {}

    /** @param facts further fields of the run event, each after a comma */
    public static Judgement write(Path directory, boolean lost, String value, String facts) {
        String json = TextNode.valueOf(value).toString();
        return judged(
                directory,
                HISTORY.replace("KVS", lost ? "" : "{\"key\":\"s/0/1\",\"value\":VALUE}")
                        .replace(
                                "HEADER",
                                lost ? ",\"facts\":{\"revision\":2,\"raftTerm\":2,\"memberId\":\"8e9e\"}" : "")
                        .replace("COUNT", lost ? "0" : "1")
                        .replace("FACTS", facts)
                        .replace("VALUE", json));
    }

    /** Writes a run that loses nothing, but whose node crashes with each of these messages. */
    public static Judgement crashing(Path directory, String... messages) {
        String log = Stream.of(messages)
                .map(message -> "panic: " + message + "\n\ngoroutine 7 [running]:\nmain.serve()\n")
                .collect(Collectors.joining("2026-01-01 10:00:17.000 I | started\n", LOG, ""));
        return judged(
                directory,
                HISTORY.replace("KVS", "{\"key\":\"s/0/1\",\"value\":VALUE}")
                        .replace("HEADER", "")
                        .replace("COUNT", "1")
                        .replace("FACTS", "")
                        .replace("VALUE", "\"e1\""),
                log);
    }

    /** @param events one a line: the time in milliseconds, and the other fields */
    static Judgement judged(Path directory, String events) {
        return judged(directory, events, LOG);
    }

    static Judgement judged(Path directory, String events, String log) {
        List<String> lines = events.lines().toList();
        try {
            Files.createDirectories(directory.resolve(RunLogs.NODES));
            Files.writeString(directory.resolve(RunLogs.NODES).resolve("n1.log"), log);
            Files.write(
                    directory.resolve(Reports.HISTORY),
                    IntStream.range(0, lines.size())
                            .mapToObj(i -> {
                                String[] line = lines.get(i).split(" ", 2);
                                return "{\"index\":" + i + ",\"time\":" + Long.parseLong(line[0]) * 1_000_000 + ","
                                        + line[1] + "}";
                            })
                            .toList());
            Judgement judgement = Run.judge(
                    directory,
                    directory.resolve(Reports.HISTORY),
                    RunLogs.in(directory),
                    new Judge(Runnable::run, Duration.ofMinutes(1)));
            JudgementFile.write(judgement, directory.resolve(Reports.RESULT));
            Files.writeString(directory.resolve(Reports.HTML), "the report of " + directory);
            return judgement;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
