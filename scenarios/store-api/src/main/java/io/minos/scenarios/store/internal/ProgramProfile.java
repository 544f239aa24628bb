package io.minos.scenarios.store.internal;

import io.minos.checker.check.Guarantees;
import io.minos.checker.internal.profile.OlderProfiles;
import io.minos.checker.internal.profile.ProfileNode;
import io.minos.checker.internal.profile.StoreProfile;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.nemesis.fault.FaultKind;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sections of a store's profile that say how to run it and what to expect of it. A hunt asks for them many times
 * for each scenario that it draws, so everything is read once.
 *
 * @param documented what the store's documentation guarantees with its default settings
 * @param strongestWith by flag, the values with which it gives the strongest guarantees instead
 * @param notJudged the checks that have nothing to say about the store
 * @param wal a pattern for the files of the write-ahead log, below a node's data directory
 * @param timeoutFlag the flag that sets the election timeout in milliseconds, or empty
 */
public record ProgramProfile(StoreProfile whole, StoreSettings settings, Guarantees documented,
        Map<String, List<String>> strongestWith, List<Guarantees.Damage> detectedDamage, boolean hasSparseRevisions,
        List<String> notJudged, String wal, Duration startTime, Optional<Duration> defaultTimeout, String timeoutFlag) {
    private static final ProgramProfile EMPTY = read(StoreProfile.EMPTY);
    /** A process reads each file once, so that all runs of a hunt have the same profile. */
    private static final Map<String, ProgramProfile> BY_FILE = new ConcurrentHashMap<>();
    private static final ClassValue<Optional<URL>> BY_CLASS = new ClassValue<>() {
        @Override
        protected Optional<URL> computeValue(Class<?> type) {
            return Optional.ofNullable(type.getResource("profile.yaml"));
        }
    };

    /** Returns the resource {@code profile.yaml} in the package of this class. */
    public static Optional<URL> beside(Class<?> type) {
        return BY_CLASS.get(type);
    }

    /** @throws ProfileException if the file cannot be read, or is no profile */
    public static ProgramProfile of(Optional<URL> file) {
        return file.map(url -> BY_FILE.computeIfAbsent(url.toString(), absent -> read(StoreProfile.read(url))))
                .orElse(EMPTY);
    }

    /** Reads the copy of a profile that a history has. */
    public static ProgramProfile of(StoreProfile whole) {
        return read(whole);
    }

    private static ProgramProfile read(StoreProfile whole) {
        ProfileNode stated = whole.at("guarantees").withOnly("reads", "isolation", "durable", "lostUnder", "faults",
                "except", "settle", "strongestWith", "detects", "sparseRevisions", "notJudged", "byDefault",
                "availableWith", "survives");
        availableWith(whole);
        kinds(stated.at("survives"));
        stated.at("byDefault").truth(false);
        whole.at("scenario").text();
        stopSignal(whole);
        whole.at("peers").withOnly("direct", "waitForAll").map(field -> field.truth(false));
        ProfileNode time = whole.at("time").withOnly("start", "electionTimeout", "electionTimeoutFlag", "catchUp");
        time.at("catchUp").optional(ProfileNode::duration);
        Diagnostics.of(whole);
        List<Guarantees.Damage> detects = stated.at("detects").withOnly("bit-flip", "torn-end", "wipe")
                .map(files -> files.list(ProfileNode::text)).entrySet().stream()
                .flatMap(kind -> kind.getValue().stream().map(files -> new Guarantees.Damage(kind.getKey(), files)))
                .toList();
        whole.at("knownBugs").list(bug -> bug.at("symptoms").list(ProgramProfile::check));
        return new ProgramProfile(whole, StoreSettings.of(whole), guarantees(stated),
                stated.at("strongestWith").map(values -> values.list(ProfileNode::text)), detects,
                stated.at("sparseRevisions").truth(false), stated.at("notJudged").list(ProgramProfile::check),
                whole.at("wal").optional(ProfileNode::text).orElse("*"),
                time.at("start").optional(ProfileNode::duration).orElse(Duration.ZERO),
                time.at("electionTimeout").optional(ProfileNode::duration), time.at("electionTimeoutFlag").text());
    }

    /** Returns the check that a name or a symptom begins with. */
    private static String check(ProfileNode named) {
        String name = named.text().split("/", 2)[0];
        List<String> checks = CheckRegistry.names();
        if (!checks.contains(name)) throw named.wrong("names no check; the checks are " + String.join(", ", checks));
        return name;
    }

    private static Guarantees guarantees(ProfileNode stated) {
        Guarantees strongest = Guarantees.UNSTATED;
        if (stated.has("faults") && stated.has("except")) {
            throw stated.at("except").wrong("and faults are mutually exclusive; keep one of them");
        }
        Guarantees.Reads reads = stated.at("reads")
                .optional(name -> name.oneOf(List.of(Guarantees.Reads.values()), Object::toString))
                .orElse(strongest.reads());
        ConsistencyModel isolation = stated.at("isolation")
                .optional(name -> name.oneOf(List.of(ConsistencyModel.values()), Object::toString))
                .orElse(reads.defaultIsolation());
        boolean except = !stated.has("faults");
        boolean durable = stated.at("durable").truth(true);
        List<String> lostUnder = kinds(stated.at("lostUnder"));
        if (stated.has("lostUnder") && (durable || lostUnder.isEmpty())) {
            throw stated.at("lostUnder").wrong("needs durable: false and at least one kind of fault");
        }
        Guarantees guarantees = new Guarantees(reads, isolation, durable,
                new Guarantees.Coverage(kinds(stated.at(except ? "except" : "faults")), except),
                stated.at("settle").optional(ProfileNode::duration).orElse(strongest.settle()), true, List.of(),
                Optional.empty(), lostUnder);
        return guarantees.weaknesses().isEmpty() && !stated.has("settle") ? strongest : guarantees;
    }

    private static List<String> kinds(ProfileNode list) {
        return list.list(name -> name.oneOf(List.of(FaultKind.values()), FaultKind::text).text());
    }

    /** Returns whether a scenario without promises is judged by the documented guarantees. */
    public boolean isDocumentedByDefault() {
        return whole.at("guarantees").at("byDefault").truth(false);
    }

    /** Returns the kinds of fault that a hunt draws only because the store is declared to survive them. */
    public List<String> survives() {
        return kinds(whole.at("guarantees").at("survives"));
    }

    /** Returns whether the store guarantees that any majority of its nodes serves without the others. */
    public boolean isAvailableWithMajority() {
        return availableWith(whole).equals("majority");
    }

    /** Returns whether the profile denies that guarantee. A profile may also leave it open. */
    public boolean needsAllNodes() {
        return availableWith(whole).equals("all");
    }

    private static String availableWith(StoreProfile whole) {
        return whole.at("guarantees").at("availableWith")
                .optional(name -> name.oneOf(List.of("majority", "all"), String::toString)).orElse("");
    }

    /** Returns the built-in scenario that runs if the user names none. */
    public Optional<String> scenario() {
        return whole.at("scenario").optional(ProfileNode::text);
    }

    /** Returns whether nodes must dial each other at their own addresses, and so cannot use proxies. */
    public boolean hasDirectPeers() {
        return whole.at("peers").at("direct").truth(false);
    }

    /** Returns whether a restarted node may not answer until all other nodes run. */
    public boolean waitsForAllPeers() {
        return whole.at("peers").at("waitForAll").truth(false);
    }

    /** Returns the signal on which a node's first process shuts the whole node down, if the profile names one. */
    public Optional<String> stopSignal() {
        return stopSignal(whole);
    }

    private static Optional<String> stopSignal(StoreProfile whole) {
        return whole.at("stopSignal")
                .optional(name -> name.oneOf(List.of("TERM", "INT", "QUIT", "HUP", "USR1", "USR2"), String::toString));
    }

    /** Returns the profile by which a run of the store with this name is judged, also if the store brings none. */
    public StoreProfile judging(String store) {
        return whole.equals(StoreProfile.EMPTY) ? OlderProfiles.of(store) : whole;
    }

    /** Returns whether nodes with these flags give the strongest guarantees, whatever the default settings give. */
    public boolean isStrongestWith(Map<String, String> flags) {
        return strongestWith.entrySet().stream().anyMatch(flag ->
                flag.getValue().stream().anyMatch(value -> value.equalsIgnoreCase(flags.get(flag.getKey()))));
    }

    /** Returns how long nodes with these flags wait for a silent leader. */
    public Optional<Duration> electionTimeout(Map<String, String> flags) {
        return Optional.ofNullable(flags.get(timeoutFlag)).filter(millis -> millis.matches("[1-9]\\d{0,4}"))
                .map(millis -> Duration.ofMillis(Long.parseLong(millis))).or(() -> defaultTimeout);
    }
}
