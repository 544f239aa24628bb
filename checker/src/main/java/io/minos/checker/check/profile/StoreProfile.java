package io.minos.checker.check.profile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.workload.shape.Shapes;
import io.minos.format.FileValue;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import java.net.URL;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * What is particular to one store, as data (docs/reference/profile.md). A run writes a copy into the first line
 * of its history, so that the history can be judged without the store. Immutable.
 */
public final class StoreProfile {
    /** The field of the run event that holds the copy. */
    public static final String FIELD = "profile";

    /** The keys that the checker reads. The store API adds those that say how to run the store. */
    public static final Section<Mapping> SECTION = Section.of("profile");

    private static final Key<String> STORE = SECTION.key(
                    "store",
                    Types.TEXT,
                    "Only the store of this name has the profile's `knownBugs`, `states`, `accepts` and `terms`, so that a fork"
                            + " can share the rest. A store behind an adapter has the name in `cluster.name`.")
            .orElse("", "any store");
    private static final Key<Shapes> ACCEPTS = SECTION.key(
                    "accepts",
                    ProfileTypes.WORDS.map(Shapes::of),
                    "The store can hold keys and values of these [shapes](workloads.md#shapes), as in"
                            + " `[unicode, 1MiB-values]`. Workloads send the store no other shape.")
            .orElse(Shapes.NONE, "none");
    private static final Key<StoreTimes> TIME = SECTION.key(
            "time",
            StoreTimes.SECTION,
            "This section says [how long the store takes](#guarantees-and-time) to start and to elect a leader.");
    private static final Key<Mapping> LOGS =
            SECTION.key("logs", LogFormat.SECTION, "This section says what the lines of [a node's log](#logs) mean.");
    private static final Key<Map<String, StateSign>> STATES = SECTION.key(
                    "states",
                    Types.map(StateSign.SECTION),
                    "Each entry defines a [situation](#situations) of a node, for which an episode can wait.")
            .orElse(Map.of());
    public static final Key<List<Mapping>> KNOWN_BUGS = SECTION.key(
                    "knownBugs",
                    Types.list(BugDescription.SECTION),
                    "A violation that fits one of these [known bugs](#known-bugs) is reported under that bug's name.")
            .orElse(List.of());
    private static final Key<Map<String, CircumstanceRule>> CIRCUMSTANCES = SECTION.key(
                    "circumstances",
                    Types.map(CircumstanceRule.SECTION),
                    "Each entry defines an [event at a node](#circumstances), which a known bug can require.")
            .orElse(Map.of());
    private static final Key<StoreTerms> TERMS = SECTION.key(
            "terms",
            StoreTerms.SECTION,
            "This section gives [the store's own words](#terms), which Minos uses when it drafts an issue.");

    private static final Map<String, StoreProfile> BUNDLED = new ConcurrentHashMap<>();
    private static final Mapping GENERAL_LOGS = SECTION.open(
                    ProfileFile.read(Objects.requireNonNull(StoreProfile.class.getResource("general.yaml"))))
            .open(LOGS);
    /** The profile of a store about which nothing is known. */
    public static final StoreProfile EMPTY = ofCopy(JsonNodeFactory.instance.objectNode());

    private final Mapping top;
    private final String store;
    private final LogFormat logs;
    private final List<BugDescription> knownBugs;
    private final StoreTerms terms;
    private final Shapes accepts;
    private final Map<String, StateSign> states;
    private final StoreTimes time;

    private StoreProfile(Mapping top) {
        this.top = top;
        states = top.get(STATES);
        accepts = top.get(ACCEPTS);
        store = top.get(STORE);
        logs = LogFormat.read(GENERAL_LOGS, top.open(LOGS));
        Map<String, CircumstanceRule> circumstances = CircumstanceRule.withBuiltIn(top.get(CIRCUMSTANCES));
        knownBugs = top.get(KNOWN_BUGS).stream()
                .map(bug -> BugDescription.read(bug, circumstances))
                .toList();
        terms = top.section(TERMS);
        time = top.section(TIME);
    }

    /** @throws ProfileException if the file cannot be read, or a key that the checker reads is wrong */
    public static StoreProfile read(URL file) {
        Mapping top = SECTION.openPart(ProfileFile.read(file));
        inherit(top, LOGS, LogFormat.FROM);
        inherit(top, TERMS, StoreTerms.FROM);
        return new StoreProfile(top);
    }

    /** Replaces a section's list of built-in stores by what their profiles have in that section. */
    private static void inherit(Mapping top, Key<?> section, Key<List<String>> from) {
        if (!top.has(section)) return;
        Mapping own = top.open(section);
        ObjectNode merged = (ObjectNode) own.place().node();
        List<String> names = own.get(from);
        for (int i = 0; i < names.size(); i++) {
            FileValue name = own.at(from).element(i);
            merge(
                    bundled(names.get(i))
                            .orElseThrow(() ->
                                    name.wrong("cannot be " + name.node() + "; name a store that comes with Minos"))
                            .top
                            .at(section)
                            .node(),
                    merged);
        }
        ((ObjectNode) top.place().node()).set(section.name(), merged.without(from.name()));
    }

    /** Appends the lists of one section to those of another, and adds the other values that this one lacks. */
    static void merge(JsonNode from, ObjectNode into) {
        for (Map.Entry<String, JsonNode> field : from.properties()) {
            if (into.putIfAbsent(field.getKey(), field.getValue().deepCopy()) instanceof ArrayNode list) {
                field.getValue()
                        .valueStream()
                        .filter(one -> list.valueStream().noneMatch(one::equals))
                        .forEach(list::add);
            }
        }
    }

    /** Returns the profile of a store that comes with Minos, by the name of its folder. */
    public static Optional<StoreProfile> bundled(String store) {
        return Optional.of(store)
                .filter(name -> name.matches("[a-z0-9]+([/-][a-z0-9]+)?"))
                .map(name -> StoreProfile.class.getResource("bundled/" + name + "/profile.yaml"))
                .map(file -> {
                    // One profile reads another, which computeIfAbsent does not allow.
                    if (!BUNDLED.containsKey(store)) BUNDLED.putIfAbsent(store, read(file));
                    return BUNDLED.get(store);
                });
    }

    /** @throws HarnessFailure one line, if the history's copy is damaged */
    public static StoreProfile of(History history) {
        return history.derived(StoreProfile.class, whole -> ofRun(whole.run()));
    }

    /**
     * Returns the copy in a run event or, if it has none, what {@link OlderProfiles} knows about its store.
     *
     * @throws HarnessFailure one line, if the copy is damaged
     */
    public static StoreProfile ofRun(JsonNode run) {
        return run.has(FIELD) ? ofCopy(run.get(FIELD)) : OlderProfiles.ofRun(run);
    }

    /** @throws HarnessFailure one line, if the copy is damaged */
    public static StoreProfile ofCopy(JsonNode copy) {
        try {
            return new StoreProfile(SECTION.open(ProfileFile.ofCopy(copy)));
        } catch (ProfileException e) {
            throw new HarnessFailure(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the profile as JSON, with everything that it takes from other profiles. */
    public ObjectNode copy() {
        return top.place().node().deepCopy();
    }

    /** Returns the whole profile unread, for the readers of the keys that say how to run the store. */
    public FileValue source() {
        return top.place();
    }

    public StoreTimes time() {
        return time;
    }

    /** Returns this profile with another {@code time.recovery}, which must be within that key's limits. */
    public StoreProfile recoveringWithin(Duration bound) {
        ObjectNode changed = copy();
        changed.withObjectProperty(TIME.name()).put(StoreTimes.RECOVERY.name(), bound.toMillis() + "ms");
        return ofCopy(changed);
    }

    private boolean describes(String name) {
        return store.isEmpty() || store.equals(name);
    }

    /** Returns the known bugs, in all versions. A store that shares the profile of another has none of its bugs. */
    public List<BugDescription> knownBugs(String name) {
        return describes(name) ? knownBugs : List.of();
    }

    /**
     * Returns the known bugs, and for a built-in store those that this version of Minos knows, which replace entries of
     * the same name. So an older run gets the names that a baseline has today. Names change no verdict.
     */
    public List<BugDescription> currentBugs(String name) {
        List<BugDescription> current =
                bundled(name).map(profile -> profile.knownBugs(name)).orElse(List.of());
        List<String> names = current.stream().map(row -> row.bug().name()).toList();
        return Stream.concat(
                        knownBugs(name).stream()
                                .filter(row -> !names.contains(row.bug().name())),
                        current.stream())
                .toList();
    }

    /** Returns the store's terms. A store that shares the profile of another has the general ones. */
    public StoreTerms terms(String name) {
        return describes(name) ? terms : EMPTY.terms;
    }

    /** A store that shares the profile of another has declared nothing. */
    public Shapes accepts(String name) {
        return describes(name) ? accepts : Shapes.NONE;
    }

    /** Returns the signs by the names of their states. A store that shares the profile of another has none. */
    public Map<String, StateSign> states(String name) {
        return describes(name) ? states : Map.of();
    }

    /** Returns only the signs that this version of the store shows. */
    public Map<String, StateSign> states(String name, String version) {
        Map<String, StateSign> shown = new LinkedHashMap<>(states(name));
        shown.values().removeIf(sign -> !sign.isIn(version));
        return shown;
    }

    public LogFormat logs() {
        return logs;
    }
}
