package io.minos.scenarios.cli.setup;

import com.fasterxml.jackson.databind.node.TextNode;
import io.minos.reports.document.Resources;
import io.minos.scenarios.cli.common.FileFormat;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.cluster.ContainerStart;
import io.minos.scenarios.installation.Version;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.launch.console.ProgressLine;
import io.minos.scenarios.launch.console.RunLine;
import io.minos.scenarios.launch.job.ExperimentJob;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.compose.ComposeStarter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "init",
        description = {
            "Creates a starter project for testing your own store.",
            "It writes a scenario, an adapter and a placeholder store, which run as they are. Existing files are "
                    + "never overwritten."
        },
        footer = {
            "  minos init mystore",
            "  minos init stores/mystore --language go",
            "  minos init --compose compose.yaml",
            "  minos init --kubernetes experiment.yaml --image registry.example/minos > job.yaml"
        })
public final class InitCommand extends Subcommand {
    private static final String TEMPLATES = "/io/minos/scenarios/cli/init/";
    /** The languages that have templates. */
    enum Language {
        PYTHON("adapter.py", "store.py"),
        GO("adapter/main.go", "store/main.go", "go.mod"),
        JAVA("Adapter.java", "Store.java"),
        MAVEN(
                "src/main/java/com/example/Server.java",
                "src/test/java/com/example/MyStore.java",
                "src/test/java/com/example/Tally.java",
                "src/test/java/com/example/StoreTest.java");

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
        private final List<String> files;

        Language(String... files) {
            this.files = List.of(files);
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(
            paramLabel = "NAME",
            arity = "0..1",
            description = "Directory to write to. Its last path component becomes the store's name.")
    private Path directory = Path.of("");

    @Option(
            names = "--language",
            paramLabel = "LANGUAGE",
            description = "Language of the adapter: python, go or java (default: python). maven writes a Maven "
                    + "project in its place, with a store, a workload and a JUnit test in Java.")
    private Language language = Language.PYTHON;

    @Option(
            names = "--compose",
            paramLabel = "FILE",
            description = "Write minos.yaml for the cluster of this Compose file, and an adapter if it needs one. "
                    + "NAME is then optional.")
    private @Nullable Path compose;

    @Option(
            names = "--no-start",
            description = "With --compose: only read the file. By default Minos pulls or builds the images, and starts "
                    + "a private copy of the stack to see what listens.")
    private boolean readsOnly;

    @Option(
            names = "--kubernetes",
            paramLabel = "SCENARIO",
            description = "Print the manifests of a Job that runs this scenario against the pods that its "
                    + "cluster.attach names.")
    private @Nullable Path kubernetes;

    @Option(names = "--image", paramLabel = "IMAGE", description = "With --kubernetes: the image of Minos.")
    private @Nullable String image;

    @Option(
            names = "--pull-secret",
            paramLabel = "SECRET",
            description = "With --kubernetes: a Secret with the credentials of the image's registry. Repeatable.")
    private List<String> pullSecrets = new ArrayList<>();

    @Override
    public Integer call() {
        if (kubernetes != null || image != null || !pullSecrets.isEmpty()) {
            if (kubernetes == null
                    || image == null
                    || compose != null
                    || !directory.toString().isEmpty()) {
                throw new ScenarioException("give both --kubernetes and --image, and neither NAME nor --compose");
            }
            ExperimentJob.manifests(kubernetes, image, pullSecrets).lines().forEach(terminal()::println);
            return 0;
        } else if (compose != null) {
            return forCompose(compose);
        } else if (readsOnly) {
            throw new ScenarioException("--no-start requires --compose FILE");
        } else if (directory.toString().isEmpty()) {
            throw new ScenarioException("give a NAME for the store, such as my-store, or --compose FILE");
        }
        String name = String.valueOf(directory.toAbsolutePath().normalize().getFileName());
        if (directory.toAbsolutePath().normalize().getParent() == null || !name.matches("[A-Za-z0-9][A-Za-z0-9-]*")) {
            throw new ScenarioException(
                    "\"" + directory + "\" cannot name a store: use letters, digits and dashes," + " as in my-store");
        }
        Path scenario = directory.resolve(name + ".yaml");
        Map<Path, String> files = language == Language.MAVEN ? project(scenario, name) : withAdapter(scenario, name);
        create(files, scenario);
        terminal().println("Try it as it is, then put your store in place of the placeholder, and try again:");
        String classPath = null;
        if (language == Language.MAVEN) {
            terminal().println("  " + new RunLine("install", null) + "    # once for each version of Minos");
            terminal()
                    .println("  " + new RunLine("mvn -q").with("-f", directory).argument("test"));
            classPath = Stream.of("classes", "test-classes", "dependency/*")
                    .map(part -> directory.resolve("target").resolve(part).toString())
                    .collect(Collectors.joining(":"));
        }
        terminal().println("  " + new RunLine("doctor", scenario.toString()).with("--classpath", classPath));
        terminal().println("  " + new RunLine("run", scenario.toString()).with("--classpath", classPath));
        return 0;
    }

    private int forCompose(Path file) {
        if (!Files.isRegularFile(file) || language == Language.MAVEN) {
            throw new ScenarioException(
                    language == Language.MAVEN
                            ? "--compose writes an adapter in python, go or java"
                            : "there is no Compose file " + file);
        }
        Path scenario = directory.resolve("minos.yaml");
        requireNew(scenario); // A trial may take minutes.
        ComposeStarter found;
        try (var progress = ProgressLine.of(
                readsOnly ? "reading " + file : "getting the images, and starting a private copy to see what listens",
                terminal())) {
            found = ComposeStarter.of(
                    file,
                    DatabaseImages::clientLines,
                    readsOnly ? Optional.empty() : Optional.of(ContainerStart::withoutRun));
        } catch (IOException e) {
            throw new ScenarioException(String.valueOf(e.getMessage()));
        }
        Path source = file.toAbsolutePath().normalize();
        String cluster = ("file: "
                        + TextNode.valueOf(directory
                                .toAbsolutePath()
                                .normalize()
                                .relativize(source)
                                .toString()) + "\n" + String.join("\n", found.lines()))
                .indent(4);
        Map<Path, String> files = new LinkedHashMap<>();
        boolean needsAdapter = found.client() == ComposeStarter.Client.ADAPTER;
        if (needsAdapter) {
            cluster += template(language + "/commands.yaml")
                    .replaceFirst("start: .*\n", "")
                    .indent(2);
            language.files.stream()
                    .filter(one -> !one.matches("(?i)store.*"))
                    .forEach(one -> files.put(directory.resolve(one), template(language + "/" + one)));
        }
        files.put(
                scenario,
                template("compose.yaml")
                        .replaceAll(found.members() > 1 ? "^$" : ".*partition.*\n", "")
                        .replace(
                                "WORKLOAD",
                                found.client() == ComposeStarter.Client.DATABASE ? "list-append" : "register")
                        .replace(
                                "NAME",
                                String.valueOf(source.getParent().getFileName()).replaceAll("[^A-Za-z0-9]", "-"))
                        .replace("CLUSTER\n", cluster));
        create(files, scenario);
        found.lines().forEach(line -> terminal().println("  " + line));
        terminal().println();
        terminal()
                .println((found.hasGuesses() ? "Check each line with a GUESS. " : "")
                        + (needsAdapter ? "Make the adapter call your service. " : "") + "Then:");
        terminal().println("  " + new RunLine("doctor", scenario.toString()));
        terminal().println("  " + new RunLine("run", scenario.toString()));
        return 0;
    }

    private Map<Path, String> withAdapter(Path scenario, String name) {
        Map<Path, String> files = new LinkedHashMap<>();
        files.put(
                scenario,
                template("scenario.yaml")
                        .replace("NAME", name)
                        .replace(
                                "COMMANDS\n",
                                template(language + "/commands.yaml").indent(2)));
        for (String file : language.files) {
            files.put(directory.resolve(file), template(language + "/" + file));
        }
        return files;
    }

    private Map<Path, String> project(Path scenario, String name) {
        Map<Path, String> files = new LinkedHashMap<>();
        files.put(scenario, template("maven/scenario.yaml"));
        files.put(
                directory.resolve("pom.xml"), template("maven/pom.xml.template").replace("VERSION", Version.MINOS));
        for (String file : language.files) {
            files.put(directory.resolve(file), template("maven/" + Path.of(file).getFileName()));
        }
        files.replaceAll((file, text) -> text.replace("NAME", name));
        return files;
    }

    private static String template(String path) {
        return Resources.text(InitCommand.class, TEMPLATES + path);
    }

    private static void requireNew(Path file) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new ScenarioException(
                    file + " exists already, so nothing was written; delete it, or give init" + " another directory");
        }
    }

    /** Writes the files, and the schema to which the scenario's first line then points. */
    private void create(Map<Path, String> files, Path scenario) {
        files.merge(scenario, FileFormat.SCENARIO.pointer(), (text, pointer) -> pointer + text);
        FileFormat.SCENARIO.missingSchema(scenario).ifPresent(file -> files.put(file, FileFormat.SCENARIO.schema()));
        write(files);
        files.keySet().forEach(file -> terminal().println("wrote " + file));
        terminal().println();
    }

    /** Writes all files or none. */
    private static void write(Map<Path, String> files) {
        files.keySet().forEach(InitCommand::requireNew);
        List<Path> created = new ArrayList<>();
        try {
            for (Map.Entry<Path, String> file : files.entrySet()) {
                Path parent = file.getKey().toAbsolutePath().getParent();
                if (!Files.isDirectory(parent)) {
                    Files.createDirectories(parent);
                }
                created.add(Files.createFile(file.getKey()));
                Files.writeString(file.getKey(), file.getValue(), StandardOpenOption.WRITE);
            }
        } catch (IOException e) {
            created.forEach(file -> file.toFile().delete());
            throw new ScenarioException("nothing was written: " + FailureLog.line(e) + "; give another name");
        }
    }
}
