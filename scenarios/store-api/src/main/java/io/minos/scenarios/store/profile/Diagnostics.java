package io.minos.scenarios.store.profile;

import io.minos.checker.check.profile.ProfileException;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.measure.liveness.ResourceSample;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The sections {@code stacks} and {@code resources} of a profile. */
public record Diagnostics(
        Optional<NodeQuery> stacks,
        Optional<NodeQuery> metrics,
        List<String> gauges,
        List<String> files,
        List<String> ignored,
        Duration linger,
        OptionalLong backlogBytesMax) {

    static final Section<Mapping> SECTION = Section.of("diagnostics");
    private static final Section<Mapping> LEAKS = Section.of("resources");
    private static final Key<Mapping> RESOURCES = SECTION.key(
            "resources", LEAKS, "This section says [what must not keep growing](#leaks-and-stack-dumps) in a node.");
    private static final Key<NodeQuery> STACKS = SECTION.key(
                    "stacks", NodeQuery.SECTION, "Minos takes a node's stack dump with this [query](#queries).")
            .byDefault("the tools of the JVM or of Go, or `gdb`");
    private static final Key<NodeQuery> METRICS = LEAKS.key(
            "metrics",
            NodeQuery.SECTION,
            "Minos reads a node's metrics with this [query](#queries). The answer may have Prometheus's format, JSON,"
                    + " or a name and a number on each line. This key needs `gauges`.");
    private static final Key<List<String>> GAUGES = LEAKS.key(
                    "gauges",
                    Types.list(Types.TEXT.check(
                            name -> name.matches("[\\w.:-]+"), "must be the name of a metric, without labels")),
                    "These metrics must return to their old values when the clients are gone.")
            .orElse(List.of());
    private static final Key<List<String>> FILES = LEAKS.key(
                    "files",
                    Types.list(Types.TEXT.check(
                            name -> name.matches("[^/]+"),
                            "must be a pattern for a file's name without its directory, such as '*.tmp'")),
                    "Files whose names match these globs are temporary, and must not pile up in a node's data directory.")
            .orElse(List.of("*.tmp", "*.tmp.*", "*.temp", "*.part", "tmp*", "temp-*"));
    private static final Key<List<String>> IGNORE = LEAKS.key(
                    "ignore",
                    Types.list(Types.choice(ResourceSample.BUILT_IN, String::toString)),
                    "Minos counts each node's threads, file descriptors and temporary files. The counts in this list may grow.")
            .orElse(List.of());
    private static final Key<Duration> LINGER = LEAKS.key(
                    "linger",
                    Types.DURATION,
                    "The store may take this long to free a resource. The default allows for the JVM's thread pools, which keep"
                            + " an idle thread for a minute.")
            .orElse(Duration.ofSeconds(70));
    private static final Key<Long> BACKLOG = LEAKS.key(
            "backlog",
            Types.SIZE.within("at least 1MiB", bytes -> bytes >= 1 << 20 && bytes < 1L << 50),
            "A node may hold at most this much memory for stalled peers. Only with this key can"
                    + " [such growth](checks.md#memory-for-a-stalled-peer) be a violation.");

    /** @throws ProfileException if one of the sections is wrong */
    public static Diagnostics of(StoreProfile profile) {
        Mapping top = SECTION.openPart(profile.source());
        Mapping resources = top.open(RESOURCES);
        if (resources.has(METRICS) != resources.has(GAUGES)) {
            throw resources.wrong("must have both metrics and gauges, or neither");
        }
        return new Diagnostics(
                top.find(STACKS),
                resources.find(METRICS),
                resources.get(GAUGES),
                resources.get(FILES),
                resources.get(IGNORE),
                resources.get(LINGER),
                resources.find(BACKLOG).map(OptionalLong::of).orElse(OptionalLong.empty()));
    }
}
