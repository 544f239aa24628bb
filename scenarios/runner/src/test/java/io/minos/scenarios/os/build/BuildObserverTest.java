package io.minos.scenarios.os.build;

import static io.minos.scenarios.os.build.CandidateBuild.Relation.OTHER;
import static io.minos.scenarios.os.build.CandidateBuild.Relation.SAME;
import static io.minos.scenarios.os.build.CandidateBuild.Relation.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.nemesis.process.FileWatch;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.JavaCommand;
import io.minos.nemesis.process.TiedProcess;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.os.build.CandidateBuild.Match;
import io.minos.scenarios.os.build.CandidateBuild.Relation;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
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
    private static final String JAVA = JavaCommand.PROGRAM;

    @TempDir
    private static Path compiled;

    @TempDir
    private Path temporary;

    private Path home;
    private boolean servesClients;
    private final ObjectNode header = JSON.createObjectNode();

    @BeforeAll
    static void compile() throws IOException {
        Path source = Files.writeString(
                compiled.resolve("Kv.java"),
                "class Kv { public static void main"
                        + "(String[] words) throws Exception { System.out.println(); System.in.read(); } }");
        Path manifest = Files.writeString(compiled.resolve("manifest"), "Class-Path: ../classes/\n");
        tool("javac", "-proc:none", "-d", compiled + "/classes", source.toString());
        Files.createDirectory(compiled.resolve("lib"));
        tool("jar", "-cfme", compiled + "/lib/kv.jar", manifest.toString(), "Kv", "-C", compiled + "/classes", ".");
    }

    private static void tool(String name, String... words) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, words))
                .isZero();
    }

    /** A copy of the shell stands for a native store, and {@code $WAIT} is its program. */
    @BeforeEach
    void writeStores() throws IOException {
        home = temporary.toRealPath().resolve("home");
        FileTrees.copy(compiled, home);
        for (String version : List.of("v1", "v2")) {
            Files.copy(
                    Path.of("/bin/sh"),
                    Files.createDirectory(home.resolve(version)).resolve("kv"));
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
        write("conf.d/a.conf", "");
        write("../shared/kv.pl", "require './' . 'kv.pl';\n");
    }

    private void write(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.resolveSibling("."));
        assertThat(Files.writeString(file, text).toFile().setExecutable(text.startsWith("#!")))
                .isTrue();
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

    private BuildSource source(String script, String... listed) {
        List<String> command =
                List.of("sh", "-c", script.replace("java ", JAVA + " -XX:-UsePerfData -XX:TieredStopAtLevel=1 "));
        return source(command, listed);
    }

    private BuildSource source(List<String> command, String... listed) {
        return BuildSource.of(
                "kv",
                home,
                List.of(command),
                Stream.of(listed).map(home::resolve).toList(),
                Map.of("command", String.join("\0", command)),
                Map.of());
    }

    private BuildObserver start(BuildSource source) throws IOException {
        var observer = new BuildObserver(
                source, List.of(Files.createDirectories(temporary.resolve("run/nodes"))), servesClients);
        live(observer, source);
        observer.seal();
        return observer;
    }

    /** Starts a node, and kills it when it has printed its line. */
    private void live(BuildObserver observer, BuildSource source) throws IOException {
        var builder = new ProcessBuilder(source.settings().get("command").split("\0")).directory(home.toFile());
        builder.environment().put("WAIT", "echo; read x");
        builder.environment().remove("PYTHONDONTWRITEBYTECODE");
        TiedProcess node = TiedProcess.startWithInput(builder, Optional.of(observer.watch(source)));
        try {
            assertThat(node.root().getInputStream().read())
                    .as("the node's line")
                    .isEqualTo('\n');
        } finally {
            node.end();
        }
    }

    private Provenance recorded(BuildObserver observer) {
        return new Provenance(JSON.convertValue(observer.facts(header), new TypeReference<Map<String, Object>>() {}));
    }

    private Provenance run(BuildSource source) throws IOException {
        return recorded(start(source));
    }

    private static Match compare(BuildSource candidate, Provenance run) {
        return CandidateBuild.of(candidate).compare(new TestedBuild(run, false));
    }

    private void assertCovers(String script, String file) throws IOException {
        assertCovers(script, file, OTHER);
    }

    /** The twin in which the job has written its log, and a script that no node loads, is the same build. */
    private void assertCovers(String script, String file, Relation changed) throws IOException {
        Provenance run = run(source(script));
        append("kv.log");
        append("notes.rb");

        assertThat(run.buildDoubt()).isEmpty();
        assertThat(compare(source(script), run)).isEqualTo(Match.SAME);
        append(file);
        Match match = compare(source(script), run);
        assertThat(match.relation()).as(match.reason()).isEqualTo(changed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exec env A=1 v1/k? -c "$WAIT" 2>>kv.log         | v1/kv
            PATH=$PWD/v1:$PATH; exec kv -c "$WAIT"          | v1/kv
            exec bin/wrapper                                | bin/wrapper
            exec bin/wrapper                                | bin/inner
            exec bin/wrapper                                | settings.sh
            exec bin/wrapper                                | v1/kv
            exec bin/interpreted                            | v1/kv
            exec perl kv.pl                                 | perl/Kv/Log.pm
            exec sh kv.sh                                   | engines/memory.inc
            exec sh kv.sh                                   | engine.name
            PERL5LIB=../shared exec perl -MOutside kv.pl    | ../shared/Outside.pm
            cd ../shared; cat kv.conf; eval "$WAIT"         | ../shared/kv.conf
            : $(setsid env -i cat settings.sh &); eval "$WAIT" | settings.sh
            exec 3<>settings.json; eval "$WAIT"             | settings.json
            exec java @options Kv                           | classes/Kv.class
            exec java -jar lib/kv.jar                       | lib/kv.jar
            """)
    void a_change_of_a_file_that_a_node_has_opened_makes_another_build(String script, String file) throws IOException {
        write("bin/interpreted", "#!" + home + "/v1/kv\neval \"$WAIT\"\n");

        assertCovers(script, file);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cat fast.conf; eval "$WAIT"                     | fast.conf
            test -e ../etc/sync; eval "$WAIT"               | ../etc/sync
            test -s settings.json; eval "$WAIT"             | settings.json
            cat conf.d/*; eval "$WAIT"                      | conf.d/added
            mkdir -p conf.d; cat conf.d/*; eval "$WAIT"     | conf.d/added
            cat *.json >&2; eval "$WAIT"                    | added.json
            exec perl -Ilib -Iperl -MKv::Log kv.pl          | lib/Kv/Log.pm
            exec java -cp 'lib/*' Kv                        | lib/added.jar
            CLASSPATH=.:classes exec java Kv                | Kv.class
            """)
    void a_file_that_a_node_has_only_looked_for_leaves_it_unknown(String script, String file) throws IOException {
        assertCovers(script, file, UNKNOWN);
    }

    @Tag("programs")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exec python3 kv.py                            | wal/segment.py               | OTHER
            exec python3 -m wal                           | wal/__main__.py              | OTHER
            exec python3 load.py yp.tnemges/law           | wal/segment.py               | OTHER
            exec python3 -c 'import kv'                   | engine.py                    | OTHER
            exec python3 kv.py                            | engine/__init__.py           | UNKNOWN
            exec python3 -m kv                            | json.py                      | UNKNOWN
            exec python3 scan.py                          | conf.d/added                 | UNKNOWN
            exec python3 scan.py                          | added.json                   | UNKNOWN
            exec node kv.mjs                              | memory.mjs                   | OTHER
            exec node kv.mjs                              | settings.json                | OTHER
            exec node kv.mjs engine                       | node_modules/engine/index.js | OTHER
            """)
    void a_module_is_of_the_build_however_the_program_names_it(String script, String file, Relation changed)
            throws IOException {
        String interpreter = script.split(" ", -1)[1];
        assumeTrue(!Executables.isUnknownName(interpreter), "there is no " + interpreter + " here");
        write("scan.py", """
                import glob, os
                names = glob.glob("*.json") + ["conf.d/" + n for n in os.path.isdir("conf.d") and os.listdir("conf.d")]
                [open(name) for name in names]
                print(flush=True); input()
                """);
        assertCovers(script, file, changed);
    }

    @Test
    @Tag("programs")
    void python_has_one_build_with_and_without_its_bytecode_and_the_reports_of_the_job() throws IOException {
        assumeTrue(!Executables.isUnknownName("python3"), "there is no python3 here");
        BuildSource source = source("exec python3 -c 'open(\"settings.json\"); import kv'");
        Provenance compiling = run(source);
        assertThat(home.resolve("__pycache__")).isNotEmptyDirectory();
        Provenance cached = run(source);

        FileTrees.delete(home.resolve("__pycache__"));
        write("results.json", "");
        write("gate/gate.json", "");

        assertThat(cached.fact(Provenance.SHA256)).isEqualTo(compiling.fact(Provenance.SHA256));
        assertThat(List.of(compare(source, compiling), compare(source, cached))).containsOnly(Match.SAME);
        append("engine.py");
        assertThat(compare(source, cached).relation()).isEqualTo(OTHER);
    }

    @Test
    @Tag("programs")
    void the_packages_of_a_virtual_environment_are_of_the_build() throws IOException, InterruptedException {
        assumeTrue(!Executables.isUnknownName("python3"), "there is no python3 here");
        assertThat(new ProcessBuilder("python3", "-m", "venv", "--without-pip", temporary + "/venv")
                        .start()
                        .waitFor())
                .isZero();
        String site = DirectoryListing.entries(temporary.resolve("venv/lib")).get(0) + "/site-packages/";
        write(site + "disk/__init__.py", "");
        write(site + "shared.pth", temporary.resolve("shared") + "\n");
        write("../shared/outside.py", "");

        assertCovers("exec ../venv/bin/python -c 'import disk, kv'", site + "disk/__init__.py");
        assertCovers("exec ../venv/bin/python -c 'import outside, kv'", "../shared/outside.py");
    }

    @Test
    void a_file_that_is_opened_only_after_a_restart_is_of_the_build_and_changes_no_digest() throws IOException {
        BuildSource source =
                source("test -e ../run/nodes/log && . ./settings.sh; : >../run/nodes/log; eval \"$WAIT\"; exit");
        BuildObserver observer = start(source);
        Provenance before = recorded(observer);
        live(observer, source);
        Provenance after = recorded(observer);

        append("settings.sh");

        assertThat(after.fact(Provenance.SHA256)).isEqualTo(before.fact(Provenance.SHA256));
        assertThat(compare(source, before)).isEqualTo(Match.SAME);
        assertThat(compare(source, after).relation()).isEqualTo(OTHER);
    }

    @Test
    void what_the_nodes_write_is_no_part_of_the_build() throws IOException {
        write("state", "old");
        write("out.txt", "");
        List<String> command = List.of(
                "sh",
                "-c",
                "cat state *.json >&2; echo $$ >state; echo $$ >new; mv new $$.json;"
                        + " mkdir made; echo >made/a; mv made moved; cat moved/a $$.json >&2; echo >>$0; exec perl kv.pl",
                "out.txt");
        Provenance run = run(source(command));

        FileTrees.delete(home.resolve("moved"));
        write("state", "another");
        append("out.txt");

        assertThat(run.buildDoubt()).isEmpty();
        assertThat(compare(source(command), run)).isEqualTo(Match.SAME);
    }

    @Test
    void a_declared_file_that_no_node_has_opened_dismisses_no_violation() throws IOException {
        BuildSource source = source("exec perl kv.pl", "engines");
        Provenance run = run(source);

        append("settings.json");
        assertThat(compare(source, run)).isEqualTo(Match.SAME);
        append("engines/added");
        assertThat(compare(source, run).relation()).isEqualTo(UNKNOWN);
        append("perl/Kv/Log.pm");
        assertThat(compare(source, run).relation()).isEqualTo(OTHER);
    }

    @Test
    void a_library_outside_the_system_is_of_the_build() throws IOException {
        String libm = Files.readAllLines(Path.of("/proc/self/maps")).stream()
                .filter(map -> map.contains("/libm.so"))
                .map(map -> map.substring(map.indexOf('/')))
                .findFirst()
                .orElseThrow();
        Files.copy(Path.of(libm), home.resolve("lib/libm.so.6"));

        assertCovers("LD_LIBRARY_PATH=lib exec perl kv.pl", "lib/libm.so.6");
    }

    /** Returns the run as if its record had other texts. */
    private static Provenance edited(Provenance run, String pattern, String replacement) throws IOException {
        return new Provenance(JSON.readValue(
                JSON.writeValueAsString(run.facts()).replaceAll(pattern, replacement),
                new TypeReference<Map<String, Object>>() {}));
    }

    @Test
    void the_files_of_the_system_count_only_on_the_machine_of_the_run() throws IOException {
        BuildSource source = source("PERL5LIB=" + temporary + "/shared exec perl -MOutside kv.pl");
        Provenance otherSystem = edited(run(source), "\"\\d+@", "\"1@");
        Provenance otherMachine = edited(otherSystem, MachineFiles.ID, "elsewhere");

        assertThat(compare(source, otherSystem).relation()).isEqualTo(UNKNOWN);
        assertThat(compare(source, otherMachine)).isEqualTo(Match.SAME);
        append("../shared/Outside.pm");
        assertThat(compare(source, otherMachine).relation()).isEqualTo(OTHER);
        Files.delete(home.resolve("../shared/Outside.pm"));
        assertThat(compare(source, otherMachine)).isEqualTo(Match.SAME);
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
    void a_command_that_names_another_program_is_another_build_unless_that_starts_the_same() throws IOException {
        Provenance run = run(source(List.of("v1/kv", "-c", "echo; read x")));
        CandidateBuild wrapped = CandidateBuild.of(source(List.of("bin/wrapper")));
        wrapped.learnFrom(new TestedBuild(run(source(List.of("bin/wrapper"))), false));

        assertThat(compare(source(List.of("v2/kv")), run).relation()).isEqualTo(OTHER);
        assertThat(compare(source(List.of("v1/kv", "settings.sh")), run).reason())
                .contains("did not name");
        assertThat(wrapped.compare(new TestedBuild(run, false)).relation()).isEqualTo(UNKNOWN);
    }

    @Test
    void another_checkout_is_compared_by_its_own_files() throws IOException {
        String script = "cat ../shared/kv.conf; exec perl kv.pl";
        var run = new TestedBuild(run(source(script)), false);
        FileTrees.copy(home, temporary.resolve("far/copy"));
        FileTrees.copy(temporary.resolve("shared"), temporary.resolve("far/shared"));
        home = temporary.resolve("far/copy");

        assertThat(compare(source(script), run.run())).isEqualTo(Match.SAME);
        assertThat(CandidateBuild.ofFile(home.resolve("kv.pl"), List.of(run)).compare(run))
                .isEqualTo(Match.SAME);
        Files.delete(home.resolve("../shared/kv.conf"));
        assertThat(compare(source(script), run.run()).relation()).isEqualTo(UNKNOWN);
        append("perl/Kv/Log.pm");
        assertThat(compare(source(script), run.run()).relation()).isEqualTo(OTHER);
        assertThat(CandidateBuild.ofFile(home.resolve("kv.pl"), List.of(run))
                        .compare(run)
                        .relation())
                .isEqualTo(OTHER);
        assertThat(CandidateBuild.inPlace(run).orElseThrow().compare(run)).isEqualTo(Match.SAME);
    }

    @Test
    void a_checkout_in_shared_memory_is_no_device() throws IOException {
        Path memory = Files.createTempDirectory(Path.of("/dev/shm"), "minos-test");
        try {
            FileTrees.copy(home, memory.resolve("home"));
            home = memory.resolve("home");

            assertCovers("exec perl kv.pl", "perl/Kv/Log.pm");
        } finally {
            FileTrees.delete(memory);
        }
    }

    @Test
    void a_missing_file_leaves_it_unknown_or_unchecked() throws IOException {
        var run = new TestedBuild(run(source("exec perl kv.pl")), false);

        Files.delete(home.resolve("perl/Kv/Log.pm"));

        assertThat(compare(source("exec perl kv.pl"), run.run()).relation()).isEqualTo(UNKNOWN);
        assertThat(CandidateBuild.inPlace(run).orElseThrow().compare(run).relation())
                .isEqualTo(Relation.UNCHECKED);
    }

    @Test
    void a_program_that_changes_during_the_run_is_no_build_even_if_it_is_changed_back() throws IOException {
        BuildObserver observer = start(source("exec perl kv.pl"));
        assertThat(recorded(observer).isMixed()).isFalse();

        append("perl/Kv/Log.pm");
        write("perl/Kv/Log.pm", "1;\n");
        Provenance run = recorded(observer);

        assertThat(run.isMixed()).isTrue();
        assertThat(run.buildDoubt().orElseThrow()).contains("Log.pm changed during the run");
        assertThat(compare(source("exec perl kv.pl"), run).relation()).isEqualTo(UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (cat /bin/sh; echo $$) >$$.out; chmod +x $$.out; exec ./$$.out -c "$WAIT" | written during the run
            perl -e 'syscall 425, 0, 0'; exec perl kv.pl                              | io_uring
            """)
    void where_minos_is_blind_the_build_must_be_declared(String script, String why) throws IOException {
        assertThat(run(source(script)).buildDoubt().orElseThrow()).contains(why, "under cluster.build");
        Provenance run = run(source(script, "wal"));
        assertThat(run.buildDoubt()).isEmpty();
        assertThat(compare(source(script, "wal"), run).relation()).isEqualTo(SAME);
        append("wal/added");
        assertThat(compare(source(script, "wal"), run).relation()).isEqualTo(OTHER);
    }

    @Test
    void a_server_that_another_process_runs_and_a_missing_declared_file_are_doubts() throws IOException {
        servesClients = true;
        String binds = "exec perl -MSocket -e 'socket S, AF_INET, SOCK_STREAM, 0;"
                + " bind S, pack_sockaddr_in(0, INADDR_LOOPBACK); do q(./kv.pl)'";

        assertThat(run(source(binds)).buildDoubt()).isEmpty();
        assertThat(run(source("exec perl kv.pl")).buildDoubt().orElseThrow()).contains("the server is no process");
        assertThat(run(source(binds, "absent")).buildDoubt().orElseThrow()).contains("absent is missing");
    }

    /** The outer filter stands for that of WSL2, which leaves no listener for Minos. */
    @Test
    void a_node_starts_although_its_machine_refuses_the_filter() throws IOException {
        TiedProcess outer = TiedProcess.start(
                new ProcessBuilder(
                                "perl",
                                "-e",
                                FileWatch.FILTER + FileWatch.SCRIPT + TiedProcess.REAPER,
                                "1",
                                "&",
                                "",
                                "echo",
                                "started")
                        .redirectError(temporary.resolve("records").toFile()),
                Optional.of(new FileWatch(List.of(), (use, text) -> {})));

        assertThat(outer.root().inputReader().lines()).containsExactly("started");
        outer.root().onExit().join();
        outer.end();
        assertThat(temporary.resolve("records")).content().contains("?this machine refuses the seccomp filter");
    }

    @Test
    void an_upgrade_records_the_build_that_it_ends_on_if_the_declared_files_tell_which() throws IOException {
        String old = "exec v1/kv -c \"$WAIT\"";
        String next = "exec v2/kv -c \"$WAIT\"";

        var run = new TestedBuild(upgrade(source(old, "v1"), source(next, "v2")), true);

        assertThat(run.run().buildDoubt()).isEmpty();
        assertThat(CandidateBuild.of(source(next, "v2")).compare(run)).isEqualTo(Match.SAME);
        assertThat(CandidateBuild.of(source(old, "v1")).compare(run).isSame()).isFalse();
        assertThat(upgrade(source(old), source(next)).buildDoubt().orElseThrow())
                .contains("on which it ended");
    }

    private Provenance upgrade(BuildSource old, BuildSource next) throws IOException {
        header.removeAll();
        BuildObserver observer = start(old);
        live(observer, next);
        header.put(Provenance.FINAL_TARGET, "kv").put(Provenance.FINAL_SHA256, next.declaredSha256());
        return recorded(observer);
    }

    private Provenance runOn(Host host, BuildSource source) {
        var observer = new BuildObserver(source, List.of(), true);
        observer.startsOn("n1", host, source);
        return recorded(observer);
    }

    /** The second host's sha256sum reads other bytes, as it would from another copy of the build. */
    @Test
    void on_another_host_the_build_is_the_declared_one_or_the_class_path_and_must_be_that_of_this_machine()
            throws IOException {
        var host = new Host(List.of("env"), false);
        write("other/sha256sum", "#!/bin/sh\ncksum\n");
        var other = new Host(List.of("env", "PATH=" + home.resolve("other") + ":" + System.getenv("PATH")), false);
        BuildSource declared = source("exec perl kv.pl", "perl");
        BuildSource java = source(List.of("java", "-jar", "lib/kv.jar"));

        assertThat(runOn(host, source("exec perl kv.pl")).buildDoubt().orElseThrow())
                .contains("other hosts");
        assertThat(runOn(other, declared).buildDoubt().orElseThrow()).contains("n1 has another");
        for (BuildSource source : List.of(declared, java)) {
            Provenance run = runOn(host, source);
            assertThat(run.buildDoubt()).isEmpty();
            assertThat(compare(source, run)).isEqualTo(Match.SAME);
            append("perl/Kv/Log.pm");
            append("classes/added.properties");
            assertThat(compare(source, run).relation()).isEqualTo(OTHER);
        }
    }

    private BuildSource underJunit(String classPath) throws IOException {
        write("../manifest", "Class-Path: " + classPath + "\n");
        tool("jar", "-cfm", home + "/classpath-0123abcd.jar", home + "/../manifest");
        return source(List.of(JAVA, "-XX:TieredStopAtLevel=1", "-cp", "classpath-0123abcd.jar", "Kv"));
    }

    @Test
    void a_junit_run_is_of_the_build_that_its_class_path_has_however_a_command_names_that() throws IOException {
        write("test-classes/KvTest.class", "");
        Provenance run = run(underJunit("classes/ test-classes/"));

        append("test-classes/NewTest.class");
        assertThat(compare(underJunit("./classes/ test-classes/"), run)).isEqualTo(Match.SAME);
        assertThat(compare(source(List.of(JAVA, "-cp", "classes", "Kv")), run)).isEqualTo(Match.SAME);
        assertThat(compare(underJunit("lib/kv.jar test-classes/"), run).relation())
                .isEqualTo(UNKNOWN);
        append("classes/Kv.class");
        assertThat(compare(underJunit("classes/"), run).relation()).isEqualTo(OTHER);
    }

    /** A store in Java, whose target gives its heap, and a variable. */
    private record JavaStore(String heap, String sync, String classPath) implements StoreProgram {
        @Override
        public String name() {
            return "kv";
        }

        @Override
        public String version() {
            return "";
        }

        @Override
        public List<String> command(NodePlace node, Map<String, String> flags) {
            return List.of(
                    JAVA, "-Xmx" + heap, "-cp", classPath, "Kv", node.data().toString(), "" + UUID.randomUUID());
        }

        @Override
        public Map<String, String> environment(NodePlace node) {
            return Map.of("SYNC", sync);
        }

        @Override
        public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
            throw new AssertionError("no node is started");
        }
    }

    @Test
    void the_settings_of_a_java_store_are_its_command_and_variables_without_the_paths_of_this_machine() {
        BuildSource source = BuildSource.of(new JavaStore("1g", "always", home + "/lib/*"));

        assertThat(source.settings())
                .containsExactly(Map.entry("cluster.start", "SYNC=always java -Xmx1g -cp Kv n1 ***"));
        assertThat(source.classPath()).containsExactly(home.resolve("lib/kv.jar"), home.resolve("classes"));
    }

    @Test
    void the_record_of_version_0_4_dismisses_a_violation_only_for_a_file_that_the_nodes_ran() throws IOException {
        BuildSource source = source(List.of("perl", "kv.pl"));
        var run = new Provenance(JSON.readValue(
                """
                {"targetSha256": "aa", "targetBuild": {"home": "%s", "declaredSha256": "%s", "vouchedFor": false,
                 "files": [{"path": "%1$s/kv.pl", "sha256": "%s"}], "places": {}, "unhashed": [], "directories":
                 [{"path": "%1$s", "scope": "whole", "files": {"adapter.py": "%.32s", "kv.log": "written"}}]}}
                """.formatted(home, source.declaredSha256(), FileState.of(home.resolve("kv.pl")), Sha256.ofText("")),
                new TypeReference<Map<String, Object>>() {}));

        assertThat(compare(source, run)).isEqualTo(Match.SAME);
        assertThat(Files.writeString(home.resolve("python"), "").toFile().setExecutable(true))
                .isTrue();
        assertThat(compare(source(List.of("./python", "kv.pl")), run)).isEqualTo(Match.SAME);
        append("adapter.py");
        assertThat(compare(source, run).relation()).isEqualTo(UNKNOWN);
        append("kv.pl");
        assertThat(compare(source, run).relation()).isEqualTo(OTHER);
    }
}
