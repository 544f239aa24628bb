package io.minos.scenarios.store.profile;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.profile.ProfileTypes;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.registry.CheckRegistry;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.ValueType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Declares a whole profile: the keys that the checker reads, and those that say how to run the store. */
public final class ProfileKeys {
    /** Reads the name of a check, or a symptom that begins with one, and returns the name. */
    static final ValueType<List<String>> CHECKS = Types.list(Types.TEXT.map(named -> {
        String name = named.split("/", 2)[0];
        if (CheckRegistry.names().contains(name)) return name;
        throw new IllegalArgumentException(
                "names no check; the checks are " + String.join(", ", CheckRegistry.names()));
    }));

    private static final Section<Mapping> STATED = Section.of("guarantees").include(GuaranteeKeys.SECTION);
    static final Key<Duration> SETTLE = STATED.key(
                    "settle", Types.DURATION, "The store may take this long to catch up after the last write or heal.")
            .orElse(Guarantees.UNSTATED.settle());
    static final Key<Boolean> BY_DEFAULT = STATED.key(
                    "byDefault",
                    Types.BOOLEAN,
                    "If true, `run` uses these guarantees for a scenario without `promises`. Otherwise `run` expects the"
                            + " strongest guarantees there.")
            .orElse(false);
    static final Key<Map<String, List<String>>> STRONGEST_WITH = STATED.key(
                    "strongestWith",
                    Types.map(ProfileTypes.WORDS),
                    "If any of these settings has one of its listed values, the store gives the strongest guarantees in place"
                            + " of the weaker ones above.")
            .orElse(Map.of());
    static final Key<String> AVAILABLE_WITH = STATED.key(
                    "availableWith",
                    Types.choice("majority", "all"),
                    "With `majority`, a hunt tests that [any majority serves](../hunt.md#hangs-and-leaks), and every run"
                            + " demands that [each member takes part in one](checks.md#every-member-shows-that-it-has-recovered)."
                            + " `all` says that the store may need all its nodes.")
            .orElse("", "not stated");
    private static final Section<Mapping> DAMAGE = Section.of("detects");
    static final List<Key<List<String>>> DAMAGES = Stream.of("bit-flip", "torn-end", "wipe")
            .<Key<List<String>>>map(kind -> DAMAGE.key(
                            kind,
                            ProfileTypes.WORDS,
                            "A node must notice the fault `" + kind + "` in the files that match these globs.")
                    .orElse(List.of()))
            .toList();
    static final Key<Mapping> DETECTS = STATED.key(
            "detects",
            DAMAGE,
            "This section lists the damage to its files that a node must notice, as in `{bit-flip: ['*.blk']}`.");
    static final Key<List<String>> SURVIVES = STATED.key(
                    "survives",
                    GuaranteeKeys.FAULT_KINDS,
                    "A hunt draws [`new-address`](faults.md#new-addresses) and [`memory-limit`](faults.md#memory-limits) only"
                            + " if this list says that the store survives them.")
            .orElse(List.of());
    static final Key<List<String>> NOT_JUDGED = STATED.key(
                    "notJudged", CHECKS, "These [checks](checks.md) do not apply to the store, so its runs skip them.")
            .orElse(List.of());
    static final Key<Boolean> SPARSE_REVISIONS = STATED.key(
                    "sparseRevisions",
                    Types.BOOLEAN,
                    "If true, the store's revisions may leave gaps, so a revision without a write is no violation.")
            .orElse(false);

    private static final Section<Mapping> PEERING = Section.of("peers");
    static final Key<Boolean> DIRECT = PEERING.key(
                    "direct",
                    Types.BOOLEAN,
                    "If true, nodes get each other's own addresses and not those of proxies. A run with faults between nodes"
                            + " then moves into [namespaces](scenario.md#namespaces).")
            .orElse(false);
    static final Key<Boolean> WAIT_FOR_ALL = PEERING.key(
                    "waitForAll",
                    Types.BOOLEAN,
                    "If true, a restarted node may not answer until all other nodes run, so only then does Minos wait for it."
                            + " Otherwise Minos waits for it whenever a majority runs.")
            .orElse(false);

    public static final Section<Mapping> SECTION = Section.of("profile");
    static final Key<Mapping> GUARANTEES = SECTION.key(
            "guarantees",
            STATED,
            "This section says [what the store guarantees](#guarantees-and-time). A hunt expects no more than that.");
    static final Key<StoreSettings> SETTINGS = SECTION.key(
            "settings",
            StoreSettings.SECTION,
            "This section lists the store's [settings](#settings) that Minos may vary or must set.");

    static {
        SECTION.include(StoreProfile.SECTION).include(Diagnostics.SECTION);
    }

    static final Key<String> SCENARIO = SECTION.key(
                    "scenario",
                    Types.TEXT,
                    "`minos run --target …` plays this built-in scenario if the command names none.")
            .byDefault("`default`");
    static final Key<String> WAL = SECTION.key(
                    "wal",
                    Types.TEXT,
                    "This glob matches the files of the write-ahead log, below a node's data directory. A fault that damages"
                            + " files aims at them, unless it names other `files`.")
            .orElse("*");
    static final Key<String> STOP_SIGNAL = SECTION.key(
                    "stopSignal",
                    Types.choice("TERM", "INT", "QUIT", "HUP", "USR1", "USR2"),
                    "To shut a node down in an orderly way, Minos sends this signal to the node's first process alone.")
            .byDefault("SIGTERM to each process");
    static final Key<Boolean> ASYNC_IO = SECTION.key(
                    "asyncIo",
                    Types.BOOLEAN,
                    "If true, the store needs Linux AIO or `io_uring`, which"
                            + " [the recorder refuses](crash-states.md#what-the-recorder-cannot-do). Power cuts then happen on a real"
                            + " ext4, and there are no sweeps.")
            .orElse(false);
    static final Key<Mapping> PEERS = SECTION.key("peers", PEERING, "This section says how nodes find each other.");

    private ProfileKeys() {}
}
