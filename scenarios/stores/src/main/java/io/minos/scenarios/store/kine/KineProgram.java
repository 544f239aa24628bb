package io.minos.scenarios.store.kine;

import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.process.Question;
import io.minos.scenarios.store.ApiSupport;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One kine with its SQLite database. */
record KineProgram(Path executable, ApiSupport support) implements StoreProgram {
    private static final Pattern VERSION = Pattern.compile("version v?(\\S+)");
    /** kine opens {@code ./db/state.db} with its own settings for SQLite only if no endpoint is named. */
    private static final String IN_DIRECTORY = "mkdir -p \"$1\" && cd \"$1\" && shift && exec \"$@\"";

    @Override
    public String name() {
        return "kine";
    }

    @Override
    public String version() {
        Matcher version = VERSION.matcher(Question.answer(List.of(executable.toString()), "--version"));
        return version.find() ? version.group(1) : "";
    }

    @Override
    public Optional<Path> file() {
        return Optional.of(executable);
    }

    @Override
    public boolean answers(String f) {
        return support.supports(f);
    }

    @Override
    public boolean isSingleNode() {
        return new KineKind().wouldBeSingleNode();
    }

    /** By default kine listens on all addresses, for clients and for metrics. */
    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        Map<String, String> all = new TreeMap<>(Map.of("metrics-bind-address", "0"));
        all.putAll(flags);
        all.put("listen-address", node.client().getAddress().getHostAddress() + ":" + node.client().getPort());
        List<String> words = new ArrayList<>(List.of("sh", "-c", IN_DIRECTORY, "kine", node.data().toString(),
                executable.toAbsolutePath().toString()));
        all.forEach((flag, value) -> words.add("--" + flag + "=" + value));
        return words;
    }

    /**
     * kine acknowledges a compaction and yet keeps the last 1,000 revisions, which in a short run is nearly all. Its
     * progress notifications come every 5 s, and its log has colours unless it is JSON.
     */
    @Override
    public Map<String, String> flagsWhenJudged() {
        return Map.of("compact-min-retain", "0", "watch-progress-notify-interval", "500ms", "log-format", "json");
    }

    /** Each of these is a flag to kine, and could point it at somebody's database. */
    @Override
    public Set<String> withheld(Set<String> variables) {
        return variables.stream().filter(name -> name.startsWith("KINE_")).collect(Collectors.toSet());
    }

    @Override
    public String log() {
        return "db/state.db-wal";
    }

    /** kine takes revisions for two keys of its own, and for the rows with which it fills gaps (its docs/flow.md). */
    @Override
    public boolean hasSparseRevisions() {
        return true;
    }

    @Override
    public boolean tellsLeader() {
        return false;
    }

    @Override
    public Set<Capability> capabilities() {
        return new KineKind().capabilitiesOnceInstalled();
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        return new KineNodes(places.get(0));
    }
}
