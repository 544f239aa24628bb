package io.minos.reports.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.reports.finding.RelaxedRegister.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random small histories and random baselines, from the judge to the baseline's decision, against brute force. */
@Tag("oracle")
class BaselineBruteForceTest {
    private static final int HISTORIES =
            Integer.getInteger("minos.histories", Boolean.getBoolean("minos.deep") ? 4_000 : 400);
    private static final List<String> NAMES = List.of(
            "wrong-refusal", "stale-read", "lost-update", "duplicate-write", "failed-write-applied", "lost-write");
    private static final List<String> PHASES = List.of(" without a fault", " after restart", " after isolation");

    @TempDir
    Path directory;

    private final Random random = new Random(Long.getLong("minos.seed", 1));

    private String any(String... all) {
        return all[random.nextInt(all.length)];
    }

    private List<Request> requests() {
        List<Request> requests = new ArrayList<>();
        List<Integer> values = new ArrayList<>(List.of(RelaxedRegister.MISSING));
        for (int from : random.ints(random.nextInt(3, 7), 0, RelaxedRegister.END)
                .sorted()
                .toArray()) {
            int last = from - from % RelaxedRegister.PHASE + RelaxedRegister.PHASE - 1;
            String f = requests.isEmpty() ? "write" : any("read", "read", "write", "cas", "cas");
            String outcome = f.equals("read")
                    ? "ok"
                    : any("ok", "ok", "ok", "ok", "info", "fail", f.equals("cas") ? "refused" : "ok");
            int written = random.nextInt(8) == 0 ? 1 : values.size();
            requests.add(new Request(
                    f,
                    values.get(random.nextInt(values.size())),
                    written,
                    outcome,
                    Math.max(last - 8, Math.min(from, last - 1)),
                    Math.min(last, from + random.nextInt(2, 7))));
            if (!f.equals("read")) values.add(written);
        }
        return requests;
    }

    private static ScriptedRun script(Map<String, List<Request>> byKey) {
        var run = new ScriptedRun();
        for (int time = 0; time < RelaxedRegister.END; time++) {
            if (time == RelaxedRegister.PHASE) run.fault(10, "kill");
            if (time == 2 * RelaxedRegister.PHASE) run.fault(20, "partition");
            for (boolean ends : List.of(true, false)) {
                int process = 0;
                for (String key : byKey.keySet()) {
                    for (Request one : byKey.get(key)) {
                        process++;
                        if (time != (ends ? one.to() : one.from())) continue;
                        run.event(
                                "" + process,
                                "n1",
                                !ends ? "invoke" : one.is("refused") ? "ok" : one.outcome(),
                                one.f(),
                                "'key':'" + key + "'" + fields(key, one, ends && one.is("ok", "refused")));
                    }
                }
            }
        }
        return run;
    }

    private static String fields(String key, Request one, boolean answered) {
        String expected = one.expected() == RelaxedRegister.MISSING ? "null" : "'" + one.expected() + "'";
        if (one.f().equals("read")) {
            return !answered
                    ? ""
                    : expected.equals("null") ? ",'kv':null" : ",'kv':{'key':'" + key + "','value':" + expected + "}";
        }
        return ",'value':'" + one.written() + "'"
                + (one.f().equals("write")
                        ? ""
                        : ",'expect':" + expected + (answered ? ",'succeeded':" + one.is("ok") : ""));
    }

    @Test
    void a_baseline_passes_only_what_its_relaxations_make_legal() throws IOException {
        int legal = 0;
        int illegal = 0;
        int passed = 0;
        for (int i = 0; i < HISTORIES; i++) {
            Map<String, List<Request>> byKey = new TreeMap<>(Map.of("x", requests()));
            if (random.nextInt(3) == 0) byKey.put("y", requests());
            List<RunFinding> findings = RunFindings.of(script(byKey).judged(directory));
            assertThat(findings)
                    .as("accepted: %s", byKey)
                    .allMatch(new Baseline("b", "", Baseline.NONE.missing(findings, "why", ""))::accepts);
            for (int attempt = 0; attempt < 10 && !findings.isEmpty(); attempt++) {
                List<String> facts = NAMES.stream()
                        .flatMap(name -> PHASES.stream().map(name::concat))
                        .filter(fact -> random.nextInt(6) == 0)
                        .toList();
                var baseline = new Baseline(
                        "b",
                        "",
                        facts.stream()
                                .map(fact ->
                                        new Baseline.Accepted(RunFinding.causeIn(fact), "", List.of(fact), "why", ""))
                                .toList());
                boolean isLegal = byKey.values().stream()
                        .allMatch(key -> new RelaxedRegister(
                                        key,
                                        (name, phase) -> facts.contains(name + PHASES.get(0))
                                                || facts.contains(name + PHASES.get(phase)))
                                .isLegal());
                boolean passes = findings.stream().allMatch(baseline::accepts);
                assertThat(passes && !isLegal)
                        .as("%s passes %s: %s", facts, byKey, findings)
                        .isFalse();
                legal += isLegal ? 1 : 0;
                illegal += isLegal ? 0 : 1;
                passed += passes ? 1 : 0;
            }
        }
        System.out.println(illegal + " illegal pairs failed, and " + passed + " of " + legal + " legal ones passed.");
        assertThat(Math.min(legal, illegal)).isGreaterThan(HISTORIES);
        assertThat(passed).isGreaterThan(legal * 9 / 10);
    }
}
