package io.minos.checker.internal.profile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.internal.shape.Shapes;
import java.net.URL;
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

    private static final Map<String, StoreProfile> BUNDLED = new ConcurrentHashMap<>();
    private static final ProfileNode GENERAL_LOGS =
            ProfileNode.read(Objects.requireNonNull(StoreProfile.class.getResource("general.yaml"))).at("logs");
    /** The profile of a store about which nothing is known. */
    public static final StoreProfile EMPTY = ofCopy(JsonNodeFactory.instance.objectNode());

    private final ProfileNode top;
    private final String store;
    private final LogFormat logs;
    private final List<BugDescription> knownBugs;
    private final StoreTerms terms;
    private final Shapes accepts;
    private final Map<String, StateSign> states;

    private StoreProfile(ProfileNode top) {
        this.top = top.withOnly("store", "guarantees", "wal", "time", "settings", "logs", "circumstances", "knownBugs",
                "terms", "scenario", "stopSignal", "peers", "stacks", "resources", "accepts", "states");
        states = top.at("states").map(StateSign::read);
        List<String> shapes = top.at("accepts").list(ProfileNode::text);
        try {
            accepts = Shapes.of(shapes);
        } catch (IllegalArgumentException e) {
            throw top.at("accepts").wrong(String.valueOf(e.getMessage()));
        }
        store = top.at("store").text();
        logs = LogFormat.read(GENERAL_LOGS, top.at("logs"));
        Map<String, CircumstanceRule> circumstances = CircumstanceRule.readAll(top.at("circumstances"));
        knownBugs = top.at("knownBugs").list(bug -> BugDescription.read(bug, circumstances));
        terms = StoreTerms.read(top.at("terms"));
    }

    /** @throws ProfileException if the file cannot be read, or is no profile */
    public static StoreProfile read(URL file) {
        ProfileNode top = ProfileNode.read(file);
        for (String section : List.of("logs", "terms")) {
            if (!(top.value().get(section) instanceof ObjectNode own)) continue;
            top.at(section).at("from").list(name -> bundled(name.text()).orElseThrow(() -> name.wrong(
                    "cannot be \"" + name.text() + "\"; name a store that comes with Minos")))
                    .forEach(other -> merge(other.top.value().path(section), own));
            own.remove("from");
        }
        return new StoreProfile(top);
    }

    /** Appends the lists of one section to those of another, and adds the other values that this one lacks. */
    static void merge(JsonNode from, ObjectNode into) {
        for (Map.Entry<String, JsonNode> field : from.properties()) {
            if (into.putIfAbsent(field.getKey(), field.getValue().deepCopy()) instanceof ArrayNode list) {
                field.getValue().valueStream().filter(one -> list.valueStream().noneMatch(one::equals))
                        .forEach(list::add);
            }
        }
    }

    /** Returns the profile of a store that comes with Minos, by the name of its folder. */
    public static Optional<StoreProfile> bundled(String store) {
        return Optional.of(store).filter(name -> name.matches("[a-z0-9]+([/-][a-z0-9]+)?"))
                .map(name -> StoreProfile.class.getResource("bundled/" + name + "/profile.yaml")).map(file -> {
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
            return new StoreProfile(new ProfileNode(copy, "", "The profile in the history's first line", Map.of()));
        } catch (ProfileException e) {
            throw new HarnessFailure(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the profile as JSON, with everything that it takes from other profiles. */
    public ObjectNode copy() {
        return top.value().deepCopy();
    }

    /** Returns a field that says how to run the store, which the checker does not read, such as {@code settings}. */
    public ProfileNode at(String field) {
        return top.at(field);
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
        List<BugDescription> current = bundled(name).map(profile -> profile.knownBugs(name)).orElse(List.of());
        List<String> names = current.stream().map(row -> row.bug().name()).toList();
        return Stream.concat(knownBugs(name).stream().filter(row -> !names.contains(row.bug().name())),
                current.stream()).toList();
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
