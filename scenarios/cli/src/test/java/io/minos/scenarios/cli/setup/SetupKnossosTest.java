package io.minos.scenarios.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.cli.Main;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.run.judge.InstalledKnossos;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs real Clojure and the stand-in of {@code BridgeTest} from loopback, into a home directory of its own. */
@Tag("long")
class SetupKnossosTest {
    private static final Path CHECKER = Path.of("../../checker");
    private static final String KNOSSOS = "knossos:knossos:" + InstalledKnossos.VERSION;
    private static final UnaryOperator<String> NEVER_VALID = source -> source.replace(":valid? true", ":valid? false");

    @TempDir
    Path home;

    private LoopbackRepository repository;
    private String variable = "";

    private record Ended(int code, String output) {}

    @BeforeEach
    void publish() throws IOException {
        repository = new LoopbackRepository();
        var empty = new ByteArrayOutputStream();
        new JarOutputStream(empty, new Manifest()).close();
        for (String coordinates : SetupKnossosCommand.JARS) {
            Path real = CHECKER.resolve("target/clojure")
                    .resolve(Path.of(MavenDownloads.path(coordinates)).getFileName());
            repository.publish(coordinates, Files.exists(real) ? Files.readAllBytes(real) : empty.toByteArray());
        }
        repository.publish(KNOSSOS, standIn(UnaryOperator.identity()));
        Files.writeString(home.resolve("history.edn"), """
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                {:process 1, :type :invoke, :f :read, :value nil}
                {:process 1, :type :ok, :f :read, :value 1}
                """);
    }

    @AfterEach
    void stop() {
        repository.close();
    }

    private static byte[] standIn(UnaryOperator<String> change) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var jar = new JarOutputStream(bytes)) {
            for (Path source : FileTrees.entries(CHECKER.resolve("src/test/testdata/stand-in/knossos"))) {
                jar.putNextEntry(new JarEntry("knossos/" + source.getFileName()));
                jar.write(change.apply(Files.readString(source)).getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private Ended minos(String words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(JavaCommand.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dminos.command=minos",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(words.split(" ")));
        Path output = home.resolve("output");
        var builder = new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().clear();
        builder.environment().put("HOME", home.toString());
        builder.environment().put(InstalledKnossos.VARIABLE, variable);
        Process process = builder.start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).as(words).isTrue();
            return new Ended(process.exitValue(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
    }

    private Ended setup() throws IOException, InterruptedException {
        return minos("setup-knossos --repository " + repository.url());
    }

    private static void expect(Ended ended, int code, String... texts) {
        assertThat(ended.output()).contains(texts).doesNotContain("\tat ");
        assertThat(ended.code()).as(ended.output()).isEqualTo(code);
    }

    private Path place() {
        return home.resolve(".local/share/minos-knossos");
    }

    private Path installedJar() {
        return place().resolve(InstalledKnossos.VERSION).resolve("knossos-" + InstalledKnossos.VERSION + ".jar");
    }

    @Test
    void the_refusal_names_the_command_and_no_bad_download_replaces_what_it_installed() throws Exception {
        String check = "check history.edn --model register --cross-check knossos";
        expect(minos(check), 254, "install it with `minos setup-knossos`");
        expect(minos("setup-knossos --repository ftp://127.0.0.1/maven"), 254, "--repository takes a URL");

        expect(setup(), 0, "Installed Knossos");
        byte[] installed = Files.readAllBytes(installedJar());
        repository.serve(MavenDownloads.path(KNOSSOS), LoopbackRepository.content(standIn(NEVER_VALID)));
        expect(setup(), 255, "nothing was installed", "is damaged");
        repository.publish(KNOSSOS, standIn(NEVER_VALID));
        expect(setup(), 255, "nothing was installed", "does not tell a valid history from an invalid one");
        repository.publish(KNOSSOS, new byte[] {1, 2, 3});
        expect(setup(), 255, "the downloaded jars cannot be loaded", "name another --repository");

        assertThat(place().toFile().list()).containsExactly(InstalledKnossos.VERSION);
        assertThat(installedJar()).hasBinaryContent(installed);
        expect(minos(check), 0, "Knossos judged 1 of 1 history and agreed with Minos.");
    }

    @Test
    void a_run_is_cross_checked_by_default_and_a_disagreement_is_never_valid() throws Exception {
        expect(setup(), 0, "Installed Knossos");
        Files.writeString(
                home.resolve("small.yaml"), "name: small\nconcurrency: 2\nrate: 50\nworkloads: [{kind: register}]\n");

        expect(minos("sim small.yaml --seed 1 --seconds-simulated 2 --keep --out runs"), 0, "VALID");
        Path run = FileTrees.entries(home.resolve("runs")).stream()
                .filter(Files::isDirectory)
                .findFirst()
                .orElseThrow();
        for (String report : List.of("report.html", "summary.md")) {
            assertThat(run.resolve(report))
                    .content()
                    .containsPattern("Knossos judged [1-9]\\d* of \\d+ histories and agreed");
        }

        String recheck = "recheck " + home.relativize(run);
        Files.write(installedJar(), standIn(NEVER_VALID));
        expect(minos(recheck), 255, "UNKNOWN", "and contradicted Minos on");
        assertThat(run.resolve("junit.xml")).content().contains("contradict each other");
        Files.write(installedJar(), standIn(source -> source.replace(":valid? true", ":valid? :unknown")));
        expect(minos(recheck), 254, "Knossos contradicted Minos", "not decided in time");
        variable = "off";
        expect(minos(recheck), 254, "Knossos contradicted Minos", "MINOS_KNOSSOS=off");
        assertThat(run.resolve("junit.xml")).content().contains("contradict each other");
        variable = "elsewhere";
        expect(minos("check " + home.relativize(run)), 254, "Knossos contradicted Minos", "`minos setup-knossos`");
        expect(minos(recheck + " --reads linearizable"), 254, "Knossos contradicted Minos");
        Files.copy(run.resolve("history.jsonl"), home.resolve("alone.jsonl"));
        expect(minos("check alone.jsonl"), 0, "Knossos judged 0 of", "install it with `minos setup-knossos`");
        variable = "";
        Files.write(installedJar(), standIn(UnaryOperator.identity()));
        expect(minos(recheck), 0, "and agreed with Minos");
    }
}
