package io.minos.scenarios.store.internal;

import io.minos.checker.check.Guarantees;
import io.minos.checker.internal.profile.OlderProfiles;
import io.minos.checker.internal.profile.ProfileNode;
import io.minos.checker.internal.profile.StoreProfile;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.nemesis.fault.FaultKind;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The sections of a store's profile that say how to run it and what to expect of it. Immutable. */
public final class ProgramProfile {
    private static final ProgramProfile EMPTY = new ProgramProfile(StoreProfile.EMPTY);
    /** A process reads each file once, so that all runs of a hunt have the same profile. */
    private static final Map<String, ProgramProfile> BY_FILE = new ConcurrentHashMap<>();

    private final StoreProfile whole;
    private final ProfileNode guaranteed;
    private final ProfileNode time;
    private final StoreSettings settings;

    private ProgramProfile(StoreProfile whole) {
        this.whole = whole;
        guaranteed = whole.at("guarantees").withOnly("reads", "isolation", "durable", "faults", "except", "settle",
                "strongestWith", "detects", "sparseRevisions", "notJudged");
        time = whole.at("time").withOnly("start", "electionTimeout", "electionTimeoutFlag");
        settings = StoreSettings.read(whole.at("settings"));
        // Every value is read once now, so that no later question can fail.
        Stream.<Supplier<?>>of(() -> guarantees(Map.of()), this::detectedDamage, this::hasSparseRevisions,
                this::notJudged, this::wal, this::startTime, () -> electionTimeout(Map.of())).forEach(Supplier::get);
    }

    /** @throws ProfileException if the file cannot be read, or is no profile */
    public static ProgramProfile of(Optional<URL> file) {
        return file.map(url -> BY_FILE.computeIfAbsent(url.toString(),
                absent -> new ProgramProfile(StoreProfile.read(url)))).orElse(EMPTY);
    }

    public StoreProfile whole() {
        return whole;
    }

    /** Returns the profile by which a run of the store with this name is judged, also if the store brings none. */
    public StoreProfile judging(String store) {
        return equals(EMPTY) ? OlderProfiles.of(store) : whole;
    }

    public StoreSettings settings() {
        return settings;
    }

    /** Returns what the store's documentation guarantees of nodes with these flags. */
    public Guarantees guarantees(Map<String, String> flags) {
        Guarantees strongest = Guarantees.UNSTATED;
        if (guaranteed.has("faults") && guaranteed.has("except")) {
            throw guaranteed.at("except").wrong("and faults are mutually exclusive; keep one of them");
        }
        Guarantees.Reads reads = guaranteed.at("reads")
                .optional(name -> name.oneOf(List.of(Guarantees.Reads.values()), Object::toString))
                .orElse(strongest.reads());
        ConsistencyModel isolation = guaranteed.at("isolation")
                .optional(name -> name.oneOf(List.of(ConsistencyModel.values()), Object::toString))
                .orElse(reads.defaultIsolation());
        boolean except = !guaranteed.has("faults");
        List<String> kinds = guaranteed.at(except ? "except" : "faults").list(ProgramProfile::kind);
        Guarantees stated = new Guarantees(reads, isolation, guaranteed.at("durable").truth(true),
                new Guarantees.Coverage(kinds, except),
                guaranteed.at("settle").optional(ProfileNode::duration).orElse(strongest.settle()), true);
        boolean areLifted = guaranteed.at("strongestWith").map(values -> values.list(ProfileNode::text)).entrySet()
                .stream().anyMatch(flag -> flag.getValue().stream()
                        .anyMatch(value -> value.equalsIgnoreCase(flags.get(flag.getKey()))));
        return areLifted || (stated.weaknesses().isEmpty() && !guaranteed.has("settle")) ? strongest : stated;
    }

    public List<Guarantees.Damage> detectedDamage() {
        return guaranteed.at("detects").withOnly("bit-flip", "torn-end", "wipe")
                .map(files -> files.list(ProfileNode::text)).entrySet().stream()
                .flatMap(kind -> kind.getValue().stream().map(files -> new Guarantees.Damage(kind.getKey(), files)))
                .toList();
    }

    private static String kind(ProfileNode name) {
        return name.oneOf(List.of(FaultKind.values()), FaultKind::text).text();
    }

    public boolean hasSparseRevisions() {
        return guaranteed.at("sparseRevisions").truth(false);
    }

    /** Returns the checks that have nothing to say about the store. */
    public List<String> notJudged() {
        return guaranteed.at("notJudged").list(ProfileNode::text);
    }

    /** Returns a pattern for the files of the write-ahead log, below a node's data directory. */
    public String wal() {
        return whole.at("wal").optional(ProfileNode::text).orElse("*");
    }

    public Duration startTime() {
        return time.at("start").optional(ProfileNode::duration).orElse(Duration.ZERO);
    }

    /** Returns how long nodes with these flags wait for a silent leader. */
    public Optional<Duration> electionTimeout(Map<String, String> flags) {
        Optional<Duration> otherwise = time.at("electionTimeout").optional(ProfileNode::duration);
        return time.at("electionTimeoutFlag").optional(ProfileNode::text).map(flags::get)
                .filter(millis -> millis.matches("[1-9]\\d{0,4}"))
                .map(millis -> Duration.ofMillis(Long.parseLong(millis))).or(() -> otherwise);
    }
}
