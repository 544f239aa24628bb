package io.minos.scenarios.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.toy.ToyKind;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.Cli;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A store that does not come with Minos. */
@Timeout(120)
class OtherStoreTest {
    @TempDir
    Path directory;

    @Test
    @Tag("long")
    void a_store_that_is_nothing_like_etcd_is_judged_by_what_it_answers() throws Exception {
        Path scenario = Files.writeString(directory.resolve("toys.yaml"), """
                name: toys
                workloads: [{kind: register}, {kind: set, elementsPerSet: 50}, {kind: txn}, {kind: lease}, {kind: watch, streams: 2}]
                duration: 4s
                faults: [{kind: pause, target: n2, at: 1s, for: 1s}]
                """);
        Path services = Files.createDirectories(directory.resolve("toys/META-INF/services"));
        Files.writeString(services.resolve(StoreKind.class.getName()), ToyKind.class.getName());
        var out = new StringWriter();

        int exit = Cli.execute(
                new String[] {
                    "run",
                    scenario.toString(),
                    "--target",
                    "toy",
                    "--classpath",
                    directory.resolve("toys").toString(),
                    "--out",
                    directory.resolve("run").toString()
                },
                new PrintWriter(out),
                new PrintWriter(out));

        assertThat(out.toString())
                .contains("Skipped workloads: txn (needs txn, ", "; lease (needs ", "; watch (needs watch, ");
        Judgement judgement = JudgementFile.read(directory.resolve("run/result.json"));
        assertThat(judgement.checks())
                .extracting(CheckResult::check)
                .contains("linearizable-register", "set", "convergence", "faults")
                .doesNotContain("revision", "serializable-reads", "watch", "lease", "linearizable-txn");
        assertThat(exit).as(out.toString()).isEqualTo(Verdict.VALID.exitCode());
    }
}
