package io.minos.reports.serve;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Performance;
import io.minos.checker.verdict.ServiceLevels;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.verdict.Violations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs below a directory. */
record SomeRuns(Path root) {
    static final String WATCH = "watch/watch/back-in-time";
    static final String BEGIN = """
            {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1,"scenario":"smoke","target":"etcd","targetVersion":"3.5.36","seed":7,"durationMillis":60000}}
            {"index":1,"time":1000000000,"process":"runner","type":"info","f":"phase","value":{"name":"load"}}
            {"index":2,"time":2000000000,"process":"nemesis","type":"info","f":"fault-inject","value":{"id":"f1","kind":"kill","target":["n1"],"parameters":{}}}
            {"index":3,"time":2100000000,"process":"0","node":"n1","type":"invoke","f":"write","value":{"key":"x","value":"1"}}
            {"index":4,"time":2200000000,"process":"0","node":"n1","type":"ok","f":"write","value":{"key":"x","value":"1"}}
            """;

    /** Began on that day of December. Fingerprints make it INVALID. */
    Path judged(String path, String scenario, int day, String... fingerprints) throws IOException {
        var facts = Map.<String, Object>of(
                "scenario",
                scenario,
                "target",
                "etcd",
                "targetVersion",
                "3.5.36",
                "seed",
                day,
                "durationMillis",
                15_000,
                "started",
                "2026-12-%02dT10:00:00Z".formatted(day));
        List<CheckResult> checks = List.of(fingerprints).stream()
                .map(Fingerprint::of)
                .map(each -> new CheckResult(
                        each.promise(),
                        "",
                        Verdict.INVALID,
                        "broken",
                        List.of(new Anomaly(each.what(), "an event came twice", "r/1", List.of(), List.of())),
                        1,
                        List.of(new Violations(each, 1, 0)),
                        Map.of(),
                        1))
                .toList();
        var judgement = new Judgement(
                Judgement.FORMAT_VERSION,
                checks.isEmpty() ? Verdict.VALID : Verdict.INVALID,
                "made up",
                facts,
                checks,
                List.of(),
                new Judgement.Availability(
                        List.of(),
                        List.of(),
                        List.of(),
                        new ServiceLevels(
                                Map.of(),
                                List.of(),
                                null,
                                null,
                                null,
                                null,
                                List.of(),
                                null,
                                new ServiceLevels.Period(
                                        11_000_000_000L,
                                        900,
                                        20,
                                        880,
                                        880,
                                        0,
                                        2_000_000,
                                        9_000_000,
                                        Map.of(),
                                        Map.of()))),
                new Judgement.Counts(900, 880, 10, 10, Map.of()),
                List.of(new Performance("read", 900, 880, 10, 10, 60, 2_000_000, 9_000_000, 30_000_000)));
        Path directory = Files.createDirectories(root.resolve(path));
        Files.writeString(directory.resolve("report.html"), "<!DOCTYPE html><title>The report</title>");
        JudgementFile.write(judgement, directory.resolve("result.json"));
        return directory;
    }

    Path file(String path, String text) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
