package io.minos.checker.history.index;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What a fault does to a store. A fault states its traits in the history, and checks know a fault only by them. */
public enum FaultTrait {
    /** Ends its targets' processes, and starts others, which have to recover. */
    ENDS_PROCESS,
    /** Does nothing before it ends the processes, so it takes effect with the first exit. */
    CRASHES,
    /** Discards what a node has written and not synced. */
    LOSES_UNSYNCED_DATA,
    /** Damages files that a node has synced. The next four traits say more about the damage. */
    DAMAGES_FILES,
    /** Changes bytes within a file. */
    CORRUPTS_FILES,
    /** Deletes files. */
    ERASES_FILES,
    /** Damages the files that the scenario names, and not those that the store names. */
    DAMAGES_CHOSEN_FILES,
    /** Is asked to leave the damage in place at its heal. {@link EvidenceKind#DAMAGE_STAYS} says whether it did. */
    LEAVES_DAMAGE,
    /** Leaves a node no space to write to. It may write keys of its own for that. */
    FILLS_DISK,
    /** Makes a node's writes or syncs fail with an I/O error. */
    FAILS_DISK,
    /** Turns a node's file system read-only. */
    WRITE_PROTECTS_DISK,
    /** Cuts, delays or resets links, so that a node may not reach another. */
    CUTS_LINKS,
    /** Adds or removes a member. */
    CHANGES_MEMBERS,
    /** Starts a node of its own. The fault hits that node, and not its target. */
    ADDS_NODE,
    /** Restarts nodes with another version of the store. */
    CHANGES_VERSION,
    /** Makes a node's clock wrong, and with it the timestamps in its log. */
    SKEWS_CLOCK,
    /** Keeps a process that lives on from getting to its work. */
    STALLS,
    /** Activates a failpoint of the store, which may end the process. */
    SETS_FAILPOINT,
    /** Runs a command of the user, which may do anything. */
    RUNS_COMMAND,
    /**
     * Strikes only if a node reaches a certain point, such as a system call. The fault's other traits then excuse a
     * crash only as far as its evidence repeats them for that node.
     */
    CONDITIONAL;

    /** The field of a {@code fault-inject} event, and of a piece of evidence, that lists traits. */
    static final String FIELD = "traits";

    /** Returns the name in a history and in a store's profile, such as {@code ends-process}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<FaultTrait> named(String text) {
        return Stream.of(values()).filter(trait -> trait.text().equals(text)).findFirst();
    }

    static void write(Collection<FaultTrait> traits, ObjectNode value) {
        ArrayNode names = value.putArray(FIELD);
        traits.stream().sorted().forEach(trait -> names.add(trait.text()));
    }

    /** Skips the traits of later versions. */
    static Set<FaultTrait> read(JsonNode value) {
        Set<FaultTrait> traits = EnumSet.noneOf(FaultTrait.class);
        value.path(FIELD).forEach(name -> named(name.asText()).ifPresent(traits::add));
        return traits;
    }

    /** Returns an unmodifiable copy in the order of declaration. */
    static Set<FaultTrait> copyOf(Collection<FaultTrait> traits) {
        return traits.isEmpty() ? Set.of() : Collections.unmodifiableSet(EnumSet.copyOf(traits));
    }
}
