package io.minos.scenarios.bench.detection;

import io.minos.checker.finding.known.KnownBugs;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The build that one hunt runs against.
 *
 * @param name a planted bug's id, or a store's name
 * @param version of a release; empty otherwise
 * @param target as for {@code --target}
 */
public record DetectionSubject(Kind kind, String name, String version, String target) {
    /** The reference node without a bug: the control for all planted bugs. */
    static final DetectionSubject UNCHANGED_NODE = new DetectionSubject(Kind.UNCHANGED, "reference", "", "reference");

    /** In the order of the table. */
    public enum Kind {
        PLANTED("planted"),
        SET_ASIDE("set aside"),
        RELEASE("published"),
        UNCHANGED("");

        /** What the table calls the bugs of such subjects. */
        final String group;

        Kind(String group) {
            this.group = group;
        }
    }

    /** Returns the reference node with this bug. */
    public static DetectionSubject planted(String id, boolean isSetAside) {
        return new DetectionSubject(isSetAside ? Kind.SET_ASIDE : Kind.PLANTED, id, "", "reference");
    }

    /**
     * Returns the release that a target stands for, with the version that its program reports.
     *
     * @throws ScenarioException it cannot be run, or Minos knows no bugs of its store
     */
    public static DetectionSubject release(String target) {
        StoreProgram program;
        try {
            program = Stores.program(target);
        } catch (IOException | IllegalArgumentException e) {
            throw new ScenarioException(String.valueOf(e.getMessage()));
        }
        if (KnownBugs.namesOf(program.name()).isEmpty()) {
            throw new ScenarioException(
                    "Minos knows no published bugs of " + target + "; give a release of etcd or ZooKeeper");
        }
        if (!program.version().matches("\\d+\\.\\d+\\.\\d+([-+][\\w.]+)?")) {
            throw new ScenarioException(target + " does not report a version such as 3.5.5, so its bugs are not known");
        }
        return new DetectionSubject(Kind.RELEASE, program.name(), program.version(), target);
    }

    /**
     * Returns the releases in a directory: each subdirectory with a program {@code etcd}, and each unpacked ZooKeeper.
     *
     * @throws ScenarioException there is none
     */
    public static List<DetectionSubject> releasesIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new ScenarioException("--releases: there is no directory " + directory);
        }
        try (Stream<Path> entries = Files.list(directory.toAbsolutePath())) {
            List<DetectionSubject> releases = entries.sorted()
                    .flatMap(DetectionSubject::targetIn)
                    .map(DetectionSubject::release)
                    .toList();
            if (releases.isEmpty()) {
                throw new ScenarioException("--releases: there is no release in " + directory
                        + "; unpack each into a directory of its own, such as etcd-3.5.5/etcd or zookeeper-3.9.3/lib");
            }
            return releases;
        }
    }

    private static Stream<String> targetIn(Path entry) {
        if (Files.isRegularFile(entry.resolve("etcd"))) {
            return Stream.of("etcd:" + entry.resolve("etcd"));
        }
        boolean isZooKeeper =
                entry.getFileName().toString().contains("zookeeper") && Files.isDirectory(entry.resolve("lib"));
        return isZooKeeper ? Stream.of("zookeeper:" + entry) : Stream.empty();
    }

    boolean hasPlantedBug() {
        return kind == Kind.PLANTED || kind == Kind.SET_ASIDE;
    }

    /** Returns what the console calls it. No two subjects of one table have the same title. */
    String title() {
        return (name + " " + version).strip();
    }

    KnownBugs knownBugs() {
        return KnownBugs.of(name, version);
    }

    Version parsedVersion() {
        return Version.parse(version);
    }
}
