package io.minos.scenarios.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Judgement;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.finding.RunFindings;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shrinks, in virtual time, a run whose node never answers again after a partition. */
class HangShrinkTest {
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final String HISTORY = """
            0 NOTE 'run','value':{'historyVersion':1,'seed':7,'scenario':'mine','version':'0.3.0','target':'kv',\
            'nodes':['n1'],'started':'2026-01-01T10:00:00Z','profile':{'time':{'recovery':'%ds'}}}
            100 NOTE 'node-state','value':{'node':'n1','state':'started'}
            200 NOTE 'phase','value':{'name':'load'}
            300 'process':'0','node':'n1','type':'invoke','f':'write','value':{'key':'r/0','value':'a'}
            400 'process':'0','node':'n1','type':'ok','f':'write','value':{'key':'r/0','value':'a'}
            3000 FAULT 'fault-inject','value':{'id':'f1','kind':'partition','target':['n1'],'parameters':{}}
            3100 FAULT 'fault-active','value':{'id':'f1','evidence':[]}
            4000 FAULT 'fault-healed','value':{'id':'f1','evidence':[],'effective':true}
            4100 NOTE 'phase','value':{'name':'heal'}
            """;
    private static final String TIMEOUT = """
            %d 'process':'%3$d','node':'n1','type':'invoke','f':'read','value':{'key':'r/0'}
            %d 'process':'%3$d','node':'n1','type':'fail','f':'read','value':{'key':'r/0'},'error':'timeout'
            """;

    @TempDir
    private Path directory;

    private final AtomicLong nanos = new AtomicLong();
    private final Map<Path, Duration> waited = new HashMap<>();

    private static Judgement write(Path run, Duration bound, boolean hangs) {
        var history = new StringBuilder(HISTORY.formatted(bound.toSeconds()));
        for (long second = 0; hangs && second <= bound.toSeconds(); second++) {
            history.append(TIMEOUT.formatted(5_000 + 1_000 * second, 5_500 + 1_000 * second, second + 1));
        }
        return LostWriteRun.judged(
                run,
                history.toString()
                        .replace(" NOTE ", " 'process':'runner','type':'info','f':")
                        .replace(" FAULT ", " 'process':'nemesis','type':'info','f':")
                        .replace('\'', '"'));
    }

    private ShrinkResult shrink(Duration budget) throws IOException {
        Path original = directory.resolve("run");
        String finding = RunFindings.of(write(original, BOUND, true)).getFirst().id();
        Files.writeString(original.resolve(ScenarioCopy.FILE), LostWriteRun.SCENARIO);
        return Shrinking.ofFinding(original, finding)
                .within(budget)
                .withClock(nanos::get)
                .into(directory.resolve("out"), (file, run, end) -> {
                    Duration bound = end.recoveryBound().orElse(BOUND);
                    boolean hangs = ScenarioFile.read(file).faultKinds().contains(FaultKind.PARTITION);
                    waited.put(run, bound);
                    nanos.addAndGet(Duration.ofSeconds(4)
                            .plus(hangs ? bound : Duration.ZERO)
                            .toNanos());
                    return write(run, bound, hangs);
                });
    }

    @Test
    void only_the_run_that_the_result_shows_has_waited_for_the_whole_bound() throws IOException {
        ShrinkResult result = shrink(Duration.ofMinutes(5));

        assertThat(result.repeated()).isTrue();
        assertThat(waited.remove(result.failingRun())).isEqualTo(BOUND);
        assertThat(waited.values()).hasSizeGreaterThan(10).containsOnly(Duration.ofSeconds(10));
        assertThat(result.issue()).content().contains("for 60 s").doesNotContain("for 10 s");
    }

    @Test
    void a_result_without_a_confirmation_accuses_the_store_only_of_the_original_run() throws IOException {
        ShrinkResult result = shrink(Duration.ofSeconds(100));

        assertThat(result.repeated()).isFalse();
        assertThat(result.sentence()).contains("lasted for 10 s", "not confirmed", "takes 60 s");
        assertThat(result.report()).hasContent("the report of " + directory.resolve("run"));
        assertThat(result.scenario()).content().doesNotContain(ScenarioFile.REPEAT_RATE);
        assertThat(result.issue()).content().contains("only its first sign").doesNotContain("for 10 s");
        assertThat(waited.keySet()).isNotEmpty().noneMatch(Files::exists);
    }
}
