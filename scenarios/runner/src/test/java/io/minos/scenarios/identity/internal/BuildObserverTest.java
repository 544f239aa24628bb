package io.minos.scenarios.identity.internal;

import static io.minos.scenarios.identity.internal.CandidateBuild.Relation.OTHER;
import static io.minos.scenarios.identity.internal.CandidateBuild.Relation.SAME;
import static io.minos.scenarios.identity.internal.CandidateBuild.Relation.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.nemesis.process.Host;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.identity.internal.CandidateBuild.Match;
import io.minos.scenarios.store.Executables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each node is a real process, which prints a line when it has loaded its code, and then waits for its input. */
@Timeout(120)
class BuildObserverTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    @TempDir
    private static Path compiled;
    @TempDir
    private Path temporary;
    private Path home;
    private Host host = Host.HERE;
    private final List<Process> nodes = new ArrayList<>();
    private final ObjectNode header = JSON.createObjectNode();
    private List<BuildObserver.Node> running = List.of();

    @BeforeAll
    static void compile() throws IOException {
        Path source = Files.writeString(compiled.resolve("Kv.java"), "class Kv { public static void main"
                + "(String[] words) throws Exception { System.out.println(); System.in.read(); } }");
        Path manifest = Files.writeString(compiled.resolve("manifest"), "Class-Path: ../classes/\n");
        tool("javac", "-proc:none", "-d", compiled + "/classes", source.toString());
        Files.createDirectory(compiled.resolve("lib"));
        tool("jar", "-cfme", compiled + "/lib/kv.jar", manifest.toString(), "Kv", "-C", compiled + "/classes", ".");
    }

    private static void tool(String name, String... words) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, words)).isZero();
    }

    /** A copy of the shell stands for a native store, and {@code $WAIT} is its program. */
    @BeforeEach
    void writeStores() throws IOException {
        home = temporary.toRealPath().resolve("home");
        FileTrees.copy(compiled, home);
        for (String version : List.of("v1", "v2")) {
            Files.copy(Path.of("/bin/sh"), Files.createDirectory(home.resolve(version)).resolve("kv"));
        }
        append("v2/kv");
        Files.createSymbolicLink(home.resolve("current"), Path.of("v1"));
        write("bin/wrapper", "#!/bin/sh\nexec \"$(dirname \"$0\")/inner\"\n");
        write("bin/inner", "#!/bin/sh\n. ./settings.sh\nv1/k? -c \"$WAIT\"\nexit\n");
        write("settings.sh", "x=1\n");
        write("kv.pl", "use lib 'perl';\nuse Kv::Log;\n$| = 1; print qq(\\n); <STDIN>;\n");
        write("perl/Kv/Log.pm", "1;\n");
        write("kv.py", "import json, engine\nprint(flush=True)\ninput()\n");
        write("engine.py", "from wal.segment import *\n");
        write("wal/segment.py", "");
        write("wal/__main__.py", "print(flush=True)\ninput()\n");
        write("options", "# the store\n-cp \"classes\"\n");
        write("adapter.py", "");
    }

    private void write(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.resolveSibling("."));
        assertThat(Files.writeString(file, text).toFile().setExecutable(text.startsWith("#!"))).isTrue();
    }

    /** Replaces the file, since one that is being executed cannot be written. */
    private void append(String name) throws IOException {
        Path file = home.resolve(name);
        byte[] old = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        boolean isExecutable = Files.isExecutable(file);
        Files.deleteIfExists(file);
        Files.writeString(file, new String(old, StandardCharsets.ISO_8859_1) + "\n", StandardCharsets.ISO_8859_1);
        assertThat(file.toFile().setExecutable(isExecutable)).isTrue();
    }

    @AfterEach
    void endNodes() {
        for (Process node : nodes) {
            node.descendants().forEach(ProcessHandle::destroyForcibly);
            node.destroyForcibly();
        }
    }

    private BuildSource source(String script, String... listed) {
        List<String> command = List.of("sh", "-c", script.replace("java ", JAVA + " -XX:TieredStopAtLevel=1 "));
        List<Path> paths = Stream.of(listed).map(home::resolve).toList();
        return new BuildSource("kv", home,
                Stream.concat(Executables.filesOf(command, home).stream(), paths.stream()).toList(), paths,
                List.of(command), home, "Declare it.");
    }

    private BuildObserver start(BuildSource source) throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(60)));
            }
        }
        var observer = new BuildObserver(() -> source, () -> running);
        launch(source);
        observer.look();
        return observer;
    }

    private void launch(BuildSource source) throws IOException {
        var builder = new ProcessBuilder(source.commands().get(0)).directory(home.toFile());
        builder.environment().put("WAIT", "echo; read x");
        Process node = builder.start();
        nodes.add(node);
        assertThat(node.getInputStream().read()).as("the node's line").isEqualTo('\n');
        running = List.of(new BuildObserver.Node("n1", host, node.pid(), source));
    }

    private Provenance recorded(BuildObserver observer) throws IOException {
        Path file = Files.createTempDirectory(temporary, "run").resolve("history.jsonl");
        try (HistoryWriter history = HistoryWriter.create(file, JSON.createObjectNode())) {
            observer.recordIn(history, header);
        }
        JsonNode facts = HistoryReader.read(file).notes(F.BUILD).get(0).value();
        return new Provenance(JSON.convertValue(facts, new TypeReference<Map<String, Object>>() {}));
    }

    private Provenance run(BuildSource source) throws IOException {
        return recorded(start(source));
    }

    private static Match compare(BuildSource candidate, Provenance run) {
        return CandidateBuild.of(candidate).compareInitial(run);
    }

    private void assertCovers(String script, String file) throws IOException {
        Provenance run = run(source(script));
        append("adapter.py");
        append("kv.log");

        assertThat(run.buildDoubt()).isEmpty();
        assertThat(compare(source(script), run)).isEqualTo(Match.SAME);
        append(file);
        assertThat(compare(source(script), run).relation()).isEqualTo(OTHER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exec env A=1 v1/k? -c "$WAIT" 2>>kv.log  | v1/kv
            PATH=$PWD/v1:$PATH; exec kv -c "$WAIT"   | v1/kv
            exec bin/wrapper                         | bin/wrapper
            exec bin/wrapper                         | bin/inner
            exec bin/wrapper                         | settings.sh
            exec bin/wrapper                         | v1/kv
            exec perl kv.pl                          | perl/Kv/Log.pm
            exec java @options Kv                    | classes/Kv.class
            exec java -cp 'lib/*' Kv                 | lib/added.jar
            exec java -jar lib/kv.jar                | classes/added.properties
            CLASSPATH=.:classes exec java Kv         | Added.class
            """)
    void a_change_of_the_stores_code_makes_another_build_and_no_other_change_does(String script, String file)
            throws IOException {
        assertCovers(script, file);
    }

    @Tag("programs")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exec python3 kv.py  | wal/segment.py
            exec python3 -m wal | wal/segment.py
            """)
    void the_modules_that_python_imports_are_of_the_build(String script, String file) throws IOException {
        assumeTrue(!Executables.isUnknownName("python3"), "there is no python3 here");
        assertCovers(script, file);
    }

    private void relink(String version) throws IOException {
        Files.delete(home.resolve("current"));
        Files.createSymbolicLink(home.resolve("current"), Path.of(version));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exec perl -I current current/kv.pl | Log.pm
            exec java -jar current/lib/kv.jar  | classes/Kv.class
            """)
    void a_program_behind_a_switched_link_loads_the_files_beside_its_new_place(String script, String file)
            throws IOException {
        for (String version : List.of("v1", "v2")) {
            FileTrees.copy(compiled, home.resolve(version + "-java"));
            Files.move(home.resolve(version + "-java/lib"), home.resolve(version + "/lib"));
            Files.move(home.resolve(version + "-java/classes"), home.resolve(version + "/classes"));
            write(version + "/kv.pl", "use Log;\n$| = 1; print qq(\\n); <STDIN>;\n");
            write(version + "/Log.pm", "1;\n");
        }
        append("v2/" + file);
        Provenance run = run(source(script));

        relink("v2");
        assertThat(compare(source(script), run).relation()).isEqualTo(OTHER);
        relink("v1");
        assertThat(compare(source(script), run)).isEqualTo(Match.SAME);
    }

    @Tag("programs")
    @ParameterizedTest
    @CsvSource({"exec python3 kv.py, engine/__init__.py", "exec python3 kv.py, json.py", "exec python3 -m kv, json.py"})
    void a_new_file_that_python_prefers_makes_another_build(String script, String file) throws IOException {
        assumeTrue(!Executables.isUnknownName("python3"), "there is no python3 here");
        Provenance run = run(source(script));
        write("unused.py", "");
        assertThat(compare(source(script), run)).isEqualTo(Match.SAME);

        write(file, "bug = True\n");

        assertThat(compare(source(script), run).relation()).isEqualTo(OTHER);
    }

    @Test
    @Tag("programs")
    void an_import_of_a_computed_name_needs_a_declaration() throws IOException {
        assumeTrue(!Executables.isUnknownName("python3"), "there is no python3 here");
        write("engine.py", "__import__('wal' + '.segment')\n");

        assertThat(run(source("exec python3 kv.py")).buildDoubt().orElseThrow()).contains("which code python");
        assertThat(run(source("exec python3 kv.py", "wal")).buildDoubt()).isEmpty();
    }

    @Test
    void a_library_outside_the_system_is_of_the_build() throws IOException {
        String libm = Files.readAllLines(Path.of("/proc/self/maps")).stream().filter(map -> map.contains("/libm.so"))
                .map(map -> map.substring(map.indexOf('/'))).findFirst().orElseThrow();
        Files.copy(Path.of(libm), home.resolve("lib/libm.so.6"));

        assertCovers("LD_LIBRARY_PATH=lib exec perl kv.pl", "lib/libm.so.6");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exec current/k? -c "$WAIT"
            cd current; exec ./k? -c "$WAIT"
            exec $(readlink -f current)/k? -c "$WAIT"
            """)
    void a_link_that_is_pointed_elsewhere_makes_another_build(String script) throws IOException {
        Provenance run = run(source(script));
        assertThat(compare(source(script), run)).isEqualTo(Match.SAME);

        Files.delete(home.resolve("current"));
        Files.createSymbolicLink(home.resolve("current"), Path.of("v2"));

        assertThat(compare(source(script), run).relation()).isEqualTo(OTHER);
    }

    @Test
    void a_command_that_names_other_code_is_another_build_although_the_tested_files_are_unchanged() throws IOException {
        Provenance run = run(source("cd v1; exec ./kv -c \"$WAIT\""));

        assertThat(compare(source("cd v1; exec ./kv -e -c \"$WAIT\""), run)).isEqualTo(Match.SAME);
        assertThat(compare(source("exec v2/kv -c \"$WAIT\""), run).reason()).contains("did not run", "v2/kv");
        assertThat(compare(source("cd v2; exec ./k? -c \"$WAIT\""), run).relation()).isEqualTo(OTHER);
    }

    @Test
    void another_checkout_is_compared_by_its_own_files() throws IOException {
        Provenance run = run(source("exec perl kv.pl"));
        FileTrees.copy(home, temporary.resolve("copy"));
        home = temporary.resolve("copy");

        assertThat(compare(source("exec perl kv.pl"), run)).isEqualTo(Match.SAME);
        assertThat(CandidateBuild.ofFile(home.resolve("kv.pl")).compareInitial(run)).isEqualTo(Match.SAME);
        append("perl/Kv/Log.pm");
        assertThat(compare(source("exec perl kv.pl"), run).relation()).isEqualTo(OTHER);
        assertThat(CandidateBuild.ofFile(home.resolve("kv.pl")).compareInitial(run).relation()).isEqualTo(OTHER);
    }

    @Test
    void a_missing_file_leaves_it_unknown() throws IOException {
        Provenance run = run(source("exec perl kv.pl"));

        Files.delete(home.resolve("perl/Kv/Log.pm"));

        assertThat(compare(source("exec perl kv.pl"), run).relation()).isEqualTo(UNKNOWN);
    }

    @Test
    void a_program_that_changes_during_the_run_is_no_build_even_if_it_is_changed_back() throws IOException {
        BuildObserver observer = start(source("exec perl kv.pl"));
        assertThat(recorded(observer).isMixed()).isFalse();

        append("perl/Kv/Log.pm");
        assertThat(recorded(observer).isMixed()).isTrue();
        write("perl/Kv/Log.pm", "1;\n");
        Provenance run = recorded(observer);

        assertThat(run.buildDoubt().orElseThrow()).contains("Log.pm changed during the run");
        assertThat(compare(source("exec perl kv.pl"), run).relation()).isEqualTo(UNKNOWN);
    }

    @Test
    void a_program_that_is_compiled_at_the_start_needs_its_sources_declared() throws IOException {
        String script = "sleep 0.05; (cat /bin/sh; echo $$) >$$.out; chmod +x $$.out; exec ./$$.out -c \"$WAIT\"";

        assertThat(run(source(script)).buildDoubt().orElseThrow()).contains("written during the run. Declare it.");
        Provenance run = run(source(script, "wal"));
        assertThat(run.buildDoubt()).isEmpty();
        assertThat(compare(source(script, "wal"), run).relation()).isEqualTo(SAME);
        append("wal/added");
        assertThat(compare(source(script, "wal"), run).relation()).isEqualTo(OTHER);
    }

    @Test
    void a_shell_alone_and_a_missing_declared_file_are_doubts() throws IOException {
        assertThat(run(source("echo; read x")).buildDoubt().orElseThrow()).contains("no program", "Declare it.");
        assertThat(run(source("exec perl kv.pl", "absent")).buildDoubt().orElseThrow()).contains("absent is missing");
    }

    @Test
    void an_upgrade_records_the_build_that_it_ends_on_if_the_declared_files_tell_which() throws IOException {
        String old = "exec v1/kv -c \"$WAIT\"";
        String next = "exec v2/kv -c \"$WAIT\"";

        Provenance run = upgrade(source(old, "v1"), source(next, "v2"));

        assertThat(run.buildDoubt()).isEmpty();
        assertThat(CandidateBuild.of(source(next, "v2")).compareFinal(run)).isEqualTo(Match.SAME);
        assertThat(CandidateBuild.of(source(old, "v1")).compareFinal(run).relation()).isEqualTo(OTHER);
        assertThat(upgrade(source(old), source(next)).buildDoubt().orElseThrow()).contains("on which it ended");
    }

    private Provenance upgrade(BuildSource old, BuildSource next) throws IOException {
        BuildObserver observer = start(old);
        launch(next);
        observer.lookBeforeStop("n1");
        header.put(Provenance.FINAL_TARGET, "kv").put(Provenance.FINAL_SHA256, next.declaredSha256());
        return recorded(observer);
    }

    /** The second host's sha256sum reads other bytes, as it would from another copy of the build. */
    @Test
    void the_files_on_another_host_must_be_those_of_this_machine() throws IOException {
        host = new Host(List.of("env"), false);
        assertCovers("exec perl kv.pl", "perl/Kv/Log.pm");

        write("other/sha256sum", "#!/bin/sh\ncksum\n");
        host = new Host(List.of("env", "PATH=" + home.resolve("other") + ":" + System.getenv("PATH")), false);

        assertThat(run(source("exec perl kv.pl")).buildDoubt().orElseThrow()).contains("n1 runs another");
    }

    private BuildSource underJunit(String classPath) throws IOException {
        write("manifest", "Class-Path: " + classPath + "\n");
        tool("jar", "-cfm", home + "/classpath-0123abcd.jar", home + "/manifest");
        return source("exec java -cp classpath-0123abcd.jar Kv");
    }

    @Test
    void a_junit_run_is_of_the_build_that_its_class_path_has_however_a_command_names_that() throws IOException {
        Provenance run = run(underJunit("classes/"));

        assertThat(run(underJunit("./classes/")).fact(Provenance.SHA256)).isNotEmpty()
                .isEqualTo(run.fact(Provenance.SHA256));
        assertThat(compare(underJunit("./classes/"), run)).isEqualTo(Match.SAME);
        assertThat(compare(source("exec java -cp classes Kv"), run)).isEqualTo(Match.SAME);
        assertThat(compare(underJunit("lib/kv.jar classes/"), run).relation()).isEqualTo(UNKNOWN);
        append("classes/Kv.class");
        assertThat(compare(underJunit("classes/"), run).relation()).isEqualTo(OTHER);
    }

    @Test
    void a_new_test_does_not_hand_a_violation_to_another_build() throws IOException {
        write("test-classes/KvTest.class", "");
        BuildSource source = source("exec java -cp classes:test-classes Kv");
        Provenance run = run(source);

        append("test-classes/NewTest.class");
        assertThat(compare(source, run).relation()).isEqualTo(UNKNOWN);
        append("classes/Kv.class");
        assertThat(compare(source, run).relation()).isEqualTo(OTHER);
    }
}
