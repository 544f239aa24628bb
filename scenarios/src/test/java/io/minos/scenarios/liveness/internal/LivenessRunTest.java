package io.minos.scenarios.liveness.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.ScenarioRun;
import io.minos.scenarios.process.Question;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Heals a majority of a user's store, and finds its leaks. */
class LivenessRunTest {

    private static MajorityHeal.OpenFault open(FaultKind kind, String... targets) {
        return new MajorityHeal.OpenFault(FaultSpec.of(kind, new Target.Any()), List.of(targets), () -> {});
    }

    @Test
    void only_faults_that_isolate_a_minority_without_the_stale_node_stay_in_force() {
        var kill = open(FaultKind.KILL, "n2");
        var pause = open(FaultKind.PAUSE, "n3");
        var all = List.of(kill, pause, open(FaultKind.PARTITION, "n1"), open(FaultKind.PARTITION_ONE_WAY, "n4"));

        assertThat(MajorityHeal.kept(all, "n1", 1)).containsExactly(pause);
        assertThat(MajorityHeal.kept(all, "n1", 2)).containsExactly(pause, kill);
    }

    @Test
    @Tag("programs")
    void a_leak_is_reported_with_the_stacks(@TempDir Path directory) throws Exception {
        assumeTrue(Question.ask(List.of("python3", "--version"), 60).succeeded(), "there is no python3 here");
        for (String name : List.of("store.py", "store-profile.yaml")) {
            try (InputStream resource = Objects.requireNonNull(getClass().getResourceAsStream(name))) {
                Files.copy(resource, directory.resolve(name));
            }
        }
        Path file = Files.writeString(directory.resolve("leak.yaml"), """
                name: leak
                cluster:
                  start: python3 store.py {host} {port} {name} {data} shared leak
                  adapter: python3 store.py {host} {port}
                  profile: store-profile.yaml
                workloads: [{kind: register}]
                concurrency: 3
                duration: 300ms
                timeout: 2s
                heal: majority-first
                leaks: true
                """);
        Path run = directory.resolve("run");

        Judgement judgement = ScenarioRun.of(file.toString()).seed(1).run(run);

        assertThat(judgement.checks()).flatExtracting(CheckResult::anomalies).extracting(Anomaly::kind)
                .contains("leak-descriptors", "leak-files", "leak-sessions");
        assertThat(judgement.checks()).extracting(CheckResult::reason)
                .anyMatch(reason -> reason.endsWith("n2, n3 served without the others"));
        assertThat(run.resolve("report.html")).content().contains("href=\"stacks/n2-1.txt\"");
        assertThat(run.resolve("stacks/n2-1.txt")).content().contains("in wait_forever", "/dev/null");
    }
}
