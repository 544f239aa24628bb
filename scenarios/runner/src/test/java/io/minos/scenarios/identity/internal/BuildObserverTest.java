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
import io.minos.checker.history.Recorder;
import io.minos.checker.internal.format.Key;
import io.minos.checker.internal.format.Section;
import io.minos.nemesis.process.Host;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.baseline.internal.BaselineFile;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.identity.internal.CandidateBuild.Match;
import io.minos.scenarios.identity.internal.CandidateBuild.Relation;
import io.minos.scenarios.policy.internal.PolicyForm;
import io.minos.scenarios.store.Executables;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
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
        write("settings.json", "{\"engine\": \"./memory.mjs\"}");
        write("memory.mjs", "");
        write("kv.mjs", """
                import { readFileSync } from "node:fs";
                await import(process.argv[2] ?? JSON.parse(readFileSync("settings.json")).engine);
                console.log(); process.stdin.resume();
                """);
        write("load.py", "import sys, runpy\nrunpy.run_path(sys.argv[1][::-1])\nprint(flush=True)\ninput()\n");
        write("engine.name", "memory\n");
        write("kv.sh", ". \"./engines/$(cat engine.name).inc\"\necho; read x\n");
        write("engines/memory.inc", "");
        write("node_modules/engine/index.js", "");
        write("../shared/Outside.pm", "1;\n");
        write("../shared/outside.mjs", "");
        write("../shared/kv.conf", "");
        write("../shared/kv.pl", "require './' . 'kv.pl';\n");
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
        Files.createDirectories(file.resolveSibling("."));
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
        try (Stream<Path> files = Files.walk(temporary)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(60)));
            }
        }
        var observer = new BuildObserver(() -> source, () -> running);
        observer.prepare();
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

    @Test
    void a_further_history_repeats_the_record_until_a_known_file_changes() throws IOException {
        BuildObserver observer = start(source("exec sh kv.sh"));
        Provenance first = recorded(observer);
        write("created.txt", "only a new listing would show it");
        observer.verify();
        assertThat(recorded(observer::recordAgainIn)).isEqualTo(first);

        append("kv.sh");
        observer.verify();
        assertThat(recorded(observer::recordAgainIn).buildDoubt().toString()).contains("changed during the run");
    }

    private Provenance recorded(BuildObserver observer) throws IOException {
        return recorded(observer::recordIn);
    }

    private Provenance recorded(BiConsumer<Recorder, JsonNode> record) throws IOException {
        Path file = Files.createTempDirectory(temporary, "run").resolve("history.jsonl");
        try (HistoryWriter history = HistoryWriter.create(file, JSON.createObjectNode())) {
            record.accept(history, header);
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
        assertCovers(script, file, OTHER);
    }

    /** The twin in which the job has only written its log is the same build. */
    private void assertCovers(String script, String file, Relation changed) throws IOException {
        Provenance run = run(source(script));
        append("kv.log");

        assertThat(run.buildDoubt()).isEmpty();
        assertThat(compare(source(script), run)).isEqualTo(Match.SAME);
        append(file);
        Match match = compare(source(script), run);
        assertThat(match.relation()).as(match.reason()).isEqualTo(changed);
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
            exec python3 kv.py                            | wal/segment.py               | OTHER
            exec python3 -m wal                           | wal/segment.py               | OTHER
            exec python3 load.py yp.tnemges/law           | wal/segment.py               | OTHER
            exec python3 -c 'import kv'                   | engine.py                    | OTHER
            exec python3 kv.py                            | engine/__init__.py           | UNKNOWN
            exec python3 -m kv                            | json.py                      | UNKNOWN
            exec node kv.mjs                              | memory.mjs                   | OTHER
            exec node kv.mjs                              | settings.json                | UNKNOWN
            exec node kv.mjs engine                       | node_modules/engine/index.js | OTHER
            """)
    void a_module_is_of_the_build_however_the_program_names_it(String script, String file, Relation changed)
            throws IOException {
        String interpreter = script.split(" ", -1)[1];
        assumeTrue(!Executables.isUnknownName(interpreter), "there is no " + interpreter + " here");
        assertCovers(script, file, changed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exec sh kv.sh                                  | engines/memory.inc   | UNKNOWN
            exec sh kv.sh                                  | engine.name          | UNKNOWN
            exec v1/kv -c "$WAIT"                          | settings.json        | UNKNOWN
            exec v1/kv -c "$WAIT"                          | conf.d/added.conf    | UNKNOWN
            exec java -jar lib/kv.jar                      | lib/plugin.jar       | UNKNOWN
            exec perl kv.pl                                | adapter.py           | UNKNOWN
            exec perl kv.pl --config=../shared/kv.conf     | ../shared/kv.conf    | OTHER
            exec perl kv.pl --modules=../shared            | ../shared/Outside.pm | OTHER
            PERL5LIB=../shared exec perl -MOutside kv.pl   | ../shared/Outside.pm | OTHER
            KV_HOME=../sha''red exec v1/kv -c "$WAIT"      | ../shared/kv.conf    | UNKNOWN
            exec perl kv.pl                                | ../shared/Outside.pm | UNKNOWN
            exec perl ../shared/kv.pl                      | ../shared/Outside.pm | OTHER
            cd ../shared; exec ../home/v1/kv -c "$WAIT"    | ../shared/kv.conf    | UNKNOWN
            """)
    void any_file_that_a_node_may_read_counts(String script, String file, Relation changed) throws IOException {
        assertCovers(script, file, changed);
    }

    @Test
    void the_code_behind_a_link_and_in_the_checkout_around_the_program_counts() throws IOException {
        Files.createSymbolicLink(home.resolve("loop"), Path.of("."));
        Files.createSymbolicLink(home.resolve("vendor"), Path.of("../shared"));
        assertCovers("exec perl kv.pl", "../shared/Outside.pm");

        Files.delete(home.resolve("vendor"));
        Files.createDirectory(temporary.resolve(".git"));
        assertCovers("exec perl kv.pl", "../shared/Added.pm", UNKNOWN);
    }

    @Test
    void a_link_that_only_the_program_follows_must_lead_where_it_did() throws IOException {
        Provenance run = run(source("exec perl kv.pl"));

        relink("v2");

        assertThat(compare(source("exec perl kv.pl"), run).reason()).contains("current has changed");
    }

    @Test
    void what_the_job_writes_into_the_checkout_changes_no_build() throws IOException {
        List<String> products = List.of("job.log", "reports/unit.xml", "target/surefire-reports/TEST-Kv.xml",
                "results.json", "target/kv.jar", "dist/kv.tar.gz", "build/kv.o", "__pycache__/kv.pyc", "README.md",
                ".pytest_cache/v/lastfailed", ".git/index", "gate/gate.json", "gate/junit.xml",
                "runs/1/nodes/n1/a.conf");
        write("runs/1/history.jsonl", "");
        write("out.txt", "");
        for (String product : products) {
            write(product, "1");
        }
        String script = "echo $$ >state; echo $$ >state.json; exec perl kv.pl";
        Provenance run = run(source(script));

        for (String product : products) {
            write(product, "2");
        }
        for (String added : List.of("out.txt", "state", "notes.txt", "build/lib/kv.py", "kv.tar.gz", "kv.jar",
                "metrics/load.json")) {
            write(added, "2");
        }
        write("policy.yaml", "maxAge: 2d\nfaults: 0\n");
        write("minos-policy.schema.json", "{}");
        for (Section<?> format : List.of(PolicyForm.SECTION, BaselineFile.SECTION)) {
            for (Key<?> key : format.keys()) {
                write("only-" + key.name() + ".yaml", key.name() + ": 1\n");
            }
        }
        write("other.yaml", "workloads: [{kind: register}]\n");

        assertThat(run.buildDoubt()).isEmpty();
        assertThat(compare(source(script), run)).isEqualTo(Match.SAME);
        write("store.yaml", "faults: 0\nfsync: false\n");
        assertThat(compare(source(script), run).reason()).contains("store.yaml is new");
    }

    @Test
    void a_directory_that_cannot_be_hashed_as_a_whole_needs_a_declaration() throws IOException {
        try (var large = new RandomAccessFile(home.resolve("large").toFile(), "rw")) {
            large.setLength(ProgramDirectory.BYTES_MAX + 1);
        }

        assertThat(run(source("exec perl kv.pl")).buildDoubt().orElseThrow()).contains("1 GiB. Declare it.");
        Provenance run = run(source("exec perl kv.pl", "perl"));
        assertThat(run.buildDoubt()).isEmpty();
        assertThat(compare(source("exec perl kv.pl", "perl"), run)).isEqualTo(Match.SAME);
    }

    @Test
    void a_script_in_a_directory_that_everybody_shares_needs_a_declaration() throws IOException {
        Path script = Files.copy(home.resolve("kv.pl"), Path.of(temporary + "-kv.pl"));
        try {
            Files.setLastModifiedTime(script, FileTime.from(Instant.now().minusSeconds(60)));

            assertThat(run(source("exec perl " + script)).buildDoubt().orElseThrow()).contains("which code perl");
            assertThat(run(source("exec perl " + script, "perl")).buildDoubt()).isEmpty();
        } finally {
            Files.delete(script);
        }
    }

    @Test
    void a_declaration_settles_which_files_besides_code_are_of_the_build() throws IOException {
        BuildSource source = source("exec perl kv.pl", "engines");
        Provenance run = run(source);

        append("settings.json");
        append("added.py");
        assertThat(compare(source, run)).isEqualTo(Match.SAME);
        append("perl/Kv/Log.pm");
        assertThat(compare(source, run).relation()).isEqualTo(OTHER);
    }

    @Test
    void a_run_of_an_older_minos_counts_until_a_file_that_it_did_not_hash_is_written() throws IOException {
        BuildSource source = source("exec perl kv.pl");
        start(source);
        var run = new Provenance(Map.of(Provenance.SHA256, source.declaredSha256(),
                "started", Instant.now().minusSeconds(30).toString()));
        assertThat(compare(source, run)).isEqualTo(Match.SAME);

        append("perl/Kv/Log.pm");

        assertThat(compare(source, run).reason()).contains("An older Minos", "Log.pm");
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

    @Test
    @Tag("programs")
    void the_packages_of_a_virtual_environment_are_of_the_build() throws IOException, InterruptedException {
        assumeTrue(!Executables.isUnknownName("python3"), "there is no python3 here");
        assertThat(new ProcessBuilder("python3", "-m", "venv", "--without-pip", temporary + "/venv").start().waitFor())
                .isZero();
        String site = BuildFile.entries(temporary.resolve("venv/lib")).get(0) + "/site-packages/";
        write(site + "disk/__init__.py", "");
        write(site + "shared.pth", temporary.resolve("shared") + "\n");

        assertCovers("exec ../venv/bin/python kv.py", site + "disk/__init__.py");
        assertCovers("exec ../venv/bin/python kv.py", "../shared/outside.mjs");
    }

    @Test
    void the_configuration_in_a_containers_mount_counts_and_its_data_does_not() throws IOException {
        String before = MountedFiles.sha256(home).orElseThrow();

        append("data/wal");
        append("kv.log");
        assertThat(MountedFiles.sha256(home)).contains(before);
        append("settings.json");
        assertThat(MountedFiles.sha256(home).orElseThrow()).isNotEqualTo(before);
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
        write("../manifest", "Class-Path: " + classPath + "\n");
        tool("jar", "-cfm", home + "/classpath-0123abcd.jar", home + "/../manifest");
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
