package io.minos.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.node.config.Invocation;
import io.minos.node.config.NodeConfig;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.Main;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.manual.Manual.Command;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.scenario.Template;
import io.minos.scenarios.sim.search.MutantSearch;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** What the manual tells people to type. Each command is run here, in a small form, or {@link #NOT_RUN} says why not. */
class ManualCommandsTest {
    /** How commands begin that are not run, as patterns, and why; the tests named do what they do. */
    private static final Map<String, String> NOT_RUN = table(
            "./minos build", "builds everything; LauncherBuildTest builds a small checkout",
            "./minos test", "runs this test",
            "./minos (package|install)", "builds everything; PackagedLauncherTest runs a small package",
            "(tar|sudo apt-get|docker|minos) ", "unpacks, installs or runs the package; PackagedLauncherTest",
            "grep .* SHA256SUMS ", "installs a download; ReleaseDownloadTest",
            "alias minos=", "runs the image; .ci/containers/test-minos-image",
            "./minos levels .*--(target|attach) ", "runs a database at each level; StoreLevelsTest",
            "./minos shrink ", "runs clusters for minutes; ShrinkRunCommandTest, ShrinkingTest",
            "./minos regression ", "needs a shrunk finding; RegressionFileTest",
            "./minos node wal ", "needs a member's files; WalDumpTest, LogDigestTest",
            "./minos node snapshot ", "needs a member's files; SnapshotStatusTest",
            "./minos node restore ", "needs a snapshot; RestoreTest",
            "./minos node backup ", "needs a member's files; BackupTest",
            "./minos node", "starts a server at a fixed port; NodeTest, TlsClusterTest, MembersTest",
            "./minos --mutant ", "the launcher plants the bug before Java begins; PlantedTest, MutantSearchTest",
            "./minos faults io-point --learn ", "runs a cluster; IoPointLearningTest, HuntCommandTest",
            "./minos campaign ", "runs clusters, one after the other; CampaignCommandTest",
            "./minos hunt ", "runs clusters, one after the other; HuntCommandTest, HuntTest",
            "./minos sweep ", "restarts a cluster for minutes; SweepCommandTest",
            "./minos recover ", "needs the files of a crash; SweepCommandTest",
            "./minos merge ", "needs the shards of a campaign; CampaignCommandTest",
            "./minos (maelstrom |run .*--target maelstrom:)", "needs programs of yours; MaelstromCommandTest",
            "./minos (run|targets|check) .*--classpath ", "needs classes of yours; JavaStoreTest, CustomWorkloadTest",
            "(python3|go|java) ", "records a history; RecordTest",
            "./minos sim mutants(?! --list)", "hunts for minutes; MutantSearchTest",
            "./minos sim shrink ", "needs a seed that fails; ScenarioShrinkerTest",
            "./minos check history.edn --model cas-register --cross-check knossos",
                    "Knossos is not part of the build; KnossosTest",
            "./minos compare --targets ", "runs stores for minutes; CompareCommandTest",
            "./minos serve", "waits for a browser; LauncherProcessTest",
            "./minos bench", "measures for minutes; RealEtcdTest, LinearBenchTest, TxnBenchTest, WitnessBenchTest",
            "MINOS_JAVA_OPTS=-Xmx4g ./minos bench ", "measures for minutes; WitnessBenchTest",
            "time MINOS_JAVA_OPTS=", "needs the million transactions of the line before",
            "ETCDCTL_API=3 etcdctl ", "needs the server of the line before; EtcdctlTest",
            "./minos (init|doctor|run .*mystore/)", "writes a store, or needs that one; InitAndDoctorTest",
            "./minos run examples/compose/", "needs a container engine; ContainersTest",
            "./minos (run|hunt) minos.yaml .* image:", "needs a container engine; ContainersTest",
            "curl ", "needs the server of the line before; NodeTest, MembersTest",
            "kubectl ", "needs Kubernetes",
            "mvn ", "is Maven, which runs this test",
            "unshare .* mvn ", "is Maven, which runs this test",
            "PIT=", "is Maven, for an hour",
            "\\$PIT ", "is Maven, for an hour");

    /**
     * What stands in for the words of the manual: small files for its names, little time for much. A run of nodes is only planned, which reads the
     * whole command and its scenario; RunTest and RealEtcdTest run some. {@code DIR} is this test's directory.
     */
    private static final Map<String, String> STAND_INS = table(
            "^run(?!.*--dry-run)", "run --dry-run",
            "^sim --", "sim smoke --",
            "^sim (?!mutants)", "sim --seconds-simulated 2 ",
            "--until-failure --time-limit 10m", "--until-failure --seeds 1..2 --time-limit 10m",
            "1\\.\\.(1000|600)", "1..2",
            "/opt/etcd-3\\.\\d/etcd", "/bin/true",
            "(examples|docs)/", "../$1/",
            "path/to/my\\.yaml|mine\\.yaml|smaller\\.yaml", "DIR/small.yaml",
            "store/\\*/history\\.edn", "DIR/lists.edn",
            "history\\.edn --model rw-register", "history.json --model rw-register",
            "history\\.edn", "DIR/registers.edn",
            "history\\.jsonl", "DIR/run/history.jsonl",
            "history\\.json\\b", "DIR/registers.json",
            "jepsen\\.log", "DIR/jepsen.log",
            "--out (report|verdict)", "--out DIR/$1",
            "--out runs/weaker", "--out DIR/weaker",
            "--directory results", "--directory DIR/results",
            "--log events\\.log", "--log DIR/events.log",
            "--out comparison", "--out DIR/comparison",
            "compare runs/old runs/new", "compare DIR/judged DIR/judged",
            "recheck runs/mine|recheck DIRECTORY", "recheck DIR/run",
            "levels runs/mine", "levels DIR/run",
            "^gate (.*)release", "gate $1DIR/judged",
            "^gate policy\\.yaml", "gate DIR/policy.yaml",
            "--candidate bin/etcd", "--candidate DIR/bin/etcd",
            "^accept first", "accept DIR/judged",
            "--baseline ci/baseline\\.yaml", "--baseline DIR/baseline.yaml",
            "--until 2030", "--until 2999",
            "--out policy\\.yaml", "--out DIR/drafted.yaml",
            "--out gate", "--out DIR/gate");

    private static final Map<String, String> FILES = Map.of(
            "small.yaml",
                    "name: small\nduration: 2s\nseed: 7\nworkloads: [{kind: register}]\nfaults: [{kind: kill, at: 500ms, for: 500ms}]\n",
            "baseline.yaml", "accepted: []\n",
            "bin/etcd", "a build",
            "policy.yaml", """
                    scenarios: [small]
                    waivers:
                      - {doubt: older-minos, reason: the run is made up, owner: test, until: 2999-01-01}
                      - {doubt: missing-history, reason: the run is made up, owner: test, until: 2999-01-01}
                    """,
            "judged/run/result.json",
                    "{\"formatVersion\": 1, \"verdict\": \"valid\", \"reason\": \"\", \"run\": {\"scenario\": \"small\", "
                            + "\"target\": \"etcd\", \"targetVersion\": \"3.6.17\", "
                            + "\"targetSha256\": \"" + Sha256.ofText("a build") + "\"}, "
                            + "\"faults\": [{\"id\": \"f1\", \"kind\": \"kill\", \"effective\": true}], "
                            + "\"checks\": [{\"check\": \"set\", \"promise\": \"\", \"verdict\": \"valid\", \"reason\": \"\"}], \"availability\": {}, \"counts\": {}}",
            "registers.edn",
                    "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n",
            "lists.edn",
                    "{:process 0, :type :ok, :f :txn, :value [[:append :x 1]]}\n{:process 1, :type :ok, :f :txn, :value [[:r :x [1]]]}\n",
            "registers.json",
                    "[{\"process\": 0, \"type\": \"ok\", \"f\": \"txn\", \"value\": [[\"w\", \"x\", 1]]},"
                            + " {\"process\": 1, \"type\": \"ok\", \"f\": \"txn\", \"value\": [[\"r\", \"x\", 1]]}]\n",
            "jepsen.log", "INFO  jepsen.util - 0 :invoke :read nil\nINFO  jepsen.util - 0 :ok :read 0\n",
            "run/history.jsonl", """
                    {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1}}
                    {"index":1,"time":1,"process":"0","type":"invoke","f":"write","value":{"key":"r/1","value":"v1"}}
                    {"index":2,"time":2,"process":"0","type":"ok","f":"write","value":{"key":"r/1","value":"v1"}}
                    {"index":3,"time":3,"process":"0","type":"invoke","f":"read","value":{"key":"r/1"}}
                    {"index":4,"time":4,"process":"0","type":"ok","f":"read","value":{"key":"r/1","kv":{"key":"r/1","value":"v1"}}}
                    {"index":5,"time":5,"process":"0","type":"invoke","f":"txn","value":{"ops":[["w","t/1","v2"]]}}
                    {"index":6,"time":6,"process":"0","type":"ok","f":"txn","value":{"ops":[["w","t/1","v2"]]}}
                    {"index":7,"time":7,"process":"0","type":"invoke","f":"txn","value":{"ops":[["r","t/1",null]]}}
                    {"index":8,"time":8,"process":"0","type":"ok","f":"txn","value":{"ops":[["r","t/1","v2"]]}}
                    """);

    /** By a word of a command, the program without which Minos refuses that command. */
    private static final Map<String, String> PROGRAMS = table(
            "consul",
            "consul",
            "mongodb",
            "mongod",
            "kine",
            "kine",
            "kubernetes/",
            "kube-apiserver",
            "nats",
            "nats-server",
            "redis|overload",
            "redis-server",
            "etcd|attach(?! jdbc)",
            "etcd");

    private static final CommandLine PARSER = new CommandLine(new Main()).setCaseInsensitiveEnumValuesAllowed(true);
    private static final Pattern MUTANT = Pattern.compile("--mutant (\\S+) ");
    private static final Pattern TEST = Pattern.compile("\\b\\w+Test\\b");

    @TempDir
    static Path directory;

    private static Map<String, String> table(String... cells) {
        Map<String, String> table = new LinkedHashMap<>();
        for (int i = 0; i < cells.length; i += 2) {
            table.put(cells[i], cells[i + 1]);
        }
        return table;
    }

    @BeforeAll
    static void write() throws IOException {
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Path path = directory.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
    }

    private static Optional<String> notRun(Command command) {
        return NOT_RUN.keySet().stream()
                .filter(beginning ->
                        Pattern.compile(beginning).matcher(command.text()).lookingAt())
                .findFirst();
    }

    static Stream<Command> run() {
        return Manual.commands().stream()
                .filter(command -> notRun(command).isEmpty() && !command.page().equals(TutorialTest.PAGE));
    }

    @ParameterizedTest
    @MethodSource("run")
    @Tag("programs")
    void it_runs(Command command) {
        assertThat(command.text()).startsWith(Manual.LAUNCHER);
        PROGRAMS.entrySet().stream()
                .filter(need -> command.text().matches("\\./minos run .*(" + need.getKey() + ").*"))
                .forEach(need -> StoreRuns.assumeInstalled(need.getValue()));
        String line = command.text().substring(Manual.LAUNCHER.length()).replaceFirst(" > \\S+$", "");
        for (Map.Entry<String, String> standIn : STAND_INS.entrySet()) {
            line = line.replaceAll(standIn.getKey(), standIn.getValue());
        }
        var out = new StringWriter();
        var err = new StringWriter();

        int code =
                Cli.execute(words(line.replace("DIR/", directory + "/")), new PrintWriter(out), new PrintWriter(err));

        assertThat(code).as(line + "\n" + out + err).isZero();
        assertThat(out.toString()).isNotBlank();
        assertThat(err.toString()).isEmpty();
    }

    private static String[] words(String line) {
        return Template.words(line).toArray(String[]::new);
    }

    @Test
    void what_is_not_run_is_in_the_manual_and_the_tests_in_its_place_exist() throws IOException {
        Set<String> needed = Manual.commands().stream()
                .flatMap(command -> notRun(command).stream())
                .collect(Collectors.toSet());
        assertThat(needed).isEqualTo(NOT_RUN.keySet());

        Stream<String> ofMaven = Manual.commands().stream()
                .map(Command::text)
                .filter(text -> text.startsWith("mvn "))
                .map(text -> text.replaceAll("'\\*\\w+\\*Test,|-D[a-z]+\\.\\S+", ""));
        Set<String> named = Stream.concat(NOT_RUN.values().stream(), ofMaven)
                .flatMap(text -> TEST.matcher(text).results().map(MatchResult::group))
                .collect(Collectors.toSet());
        named.removeAll(tests());
        assertThat(named).isEmpty();
    }

    private static Set<String> tests() throws IOException {
        try (Stream<Path> files = Stream.of(
                        "checker",
                        "client",
                        "nemesis",
                        "node/core",
                        "node/sim",
                        "node/server",
                        "node/mutants",
                        "reports",
                        "scenarios",
                        "scenarios/store-api",
                        "scenarios/stores",
                        "scenarios/runner",
                        "scenarios/sim",
                        "scenarios/bench",
                        "scenarios/cli")
                .map(module -> Manual.ROOT.resolve(module).resolve("src/test/java"))
                .flatMap(ManualCommandsTest::walk)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith("Test.java"))
                    .map(name -> name.replace(".java", ""))
                    .collect(Collectors.toSet());
        }
    }

    private static Stream<Path> walk(Path directory) {
        try {
            return Files.walk(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void no_command_stands_in_a_block_that_is_not_marked_as_shell() {
        assertThat(Manual.pages())
                .allSatisfy(page -> assertThat(Manual.blocks(page))
                        .filteredOn(block -> !block.get(0).equals("```sh"))
                        .allSatisfy(block ->
                                assertThat(block).noneMatch(line -> line.matches("(\\./minos|mvn|curl|git) .*"))));
    }

    static Stream<String> understood() {
        return Manual.commands().stream()
                .filter(command -> notRun(command).isPresent())
                .map(Command::text)
                .filter(text -> text.contains(Manual.LAUNCHER))
                .map(text -> text.substring(text.indexOf(Manual.LAUNCHER) + Manual.LAUNCHER.length())
                        .replaceFirst(" (&|> \\S+)$", ""));
    }

    /** What is not run is at least known, with all its flags. */
    @ParameterizedTest
    @MethodSource("understood")
    void it_is_understood(String command) throws Exception {
        String line = MUTANT.matcher(command).replaceFirst("");
        assertThat(MUTANT.matcher(command).results().map(found -> found.group(1)))
                .isSubsetOf(MutantSearch.catalogue().stream()
                        .map(MutantSearch.KnownBug::id)
                        .toList());
        String verbs = Arrays.stream(words(line))
                .takeWhile(word -> word.matches("[a-z]+"))
                .collect(Collectors.joining(" "));

        if (verbs.equals("node")) {
            assertThat(NodeConfig.parse(List.of(words(line)).subList(1, words(line).length), Map.of()))
                    .isInstanceOf(Invocation.Run.class);
        } else if (verbs.startsWith("node")
                || Set.of("build", "test", "package", "install").contains(verbs)) {
            assertThat(launcherUsage()).anyMatch(usage -> usage.startsWith("  " + verbs + " "));
        } else {
            assertThat(PARSER.parseArgs(words(line)).hasSubcommand()).isTrue();
        }
    }

    private static List<String> launcherUsage() {
        var printed = new StringWriter();
        assertThat(Cli.execute(new String[] {"help", "all"}, new PrintWriter(printed), new PrintWriter(printed)))
                .isZero();
        return printed.toString().lines().toList();
    }
}
