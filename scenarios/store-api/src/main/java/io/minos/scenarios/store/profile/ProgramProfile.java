package io.minos.scenarios.store.profile;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.profile.BugDescription;
import io.minos.checker.check.profile.OlderProfiles;
import io.minos.checker.check.profile.ProfileException;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.format.Mapping;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What a store's profile says about how to run it and what to expect of it; {@link ProfileKeys} explains each value. A
 * hunt asks for them many times for each scenario that it draws, so everything is read once.
 *
 * @param documented what the store's documentation guarantees with its default settings
 */
public record ProgramProfile(
        StoreProfile whole,
        StoreSettings settings,
        Guarantees documented,
        boolean isDocumentedByDefault,
        Map<String, List<String>> strongestWith,
        String availableWith,
        List<Guarantees.Damage> detectedDamage,
        List<String> survives,
        boolean hasSparseRevisions,
        List<String> notJudged,
        String wal,
        Optional<String> scenario,
        Optional<String> stopSignal,
        boolean hasDirectPeers,
        boolean waitsForAllPeers,
        boolean needsAsyncIo) {
    private static final ProgramProfile EMPTY = of(StoreProfile.EMPTY);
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
        return file.map(url -> BY_FILE.computeIfAbsent(url.toString(), absent -> of(StoreProfile.read(url))))
                .orElse(EMPTY);
    }

    /** Reads the copy of a profile that a history has. */
    public static ProgramProfile of(StoreProfile whole) {
        Mapping top = ProfileKeys.SECTION.open(whole.source());
        Mapping stated = top.open(ProfileKeys.GUARANTEES);
        Mapping peers = top.open(ProfileKeys.PEERS);
        Mapping detects = stated.open(ProfileKeys.DETECTS);
        // These two steps only refuse mistakes.
        Diagnostics.of(whole);
        top.get(StoreProfile.KNOWN_BUGS).forEach(bug -> ProfileKeys.CHECKS.read(bug.at(BugDescription.SYMPTOMS)));
        Guarantees given =
                GuaranteeKeys.read(stated, stated.get(ProfileKeys.SETTLE), List.of(), Optional.empty(), List.of());
        return new ProgramProfile(
                whole,
                top.section(ProfileKeys.SETTINGS),
                given.weaknesses().isEmpty() && !stated.has(ProfileKeys.SETTLE) ? Guarantees.UNSTATED : given,
                stated.get(ProfileKeys.BY_DEFAULT),
                stated.get(ProfileKeys.STRONGEST_WITH),
                stated.get(ProfileKeys.AVAILABLE_WITH),
                damage(detects),
                stated.get(ProfileKeys.SURVIVES),
                stated.get(ProfileKeys.SPARSE_REVISIONS),
                stated.get(ProfileKeys.NOT_JUDGED),
                top.get(ProfileKeys.WAL),
                top.find(ProfileKeys.SCENARIO),
                top.find(ProfileKeys.STOP_SIGNAL),
                peers.get(ProfileKeys.DIRECT),
                peers.get(ProfileKeys.WAIT_FOR_ALL),
                top.get(ProfileKeys.ASYNC_IO));
    }

    /** Keeps the order of the file, on which a hunt's draws depend. */
    private static List<Guarantees.Damage> damage(Mapping detects) {
        return detects.place()
                .node()
                .propertyStream()
                .flatMap(given ->
                        ProfileKeys.DAMAGES.stream().filter(kind -> kind.name().equals(given.getKey())))
                .flatMap(kind -> detects.get(kind).stream().map(files -> new Guarantees.Damage(kind.name(), files)))
                .toList();
    }

    /** Returns whether the store guarantees that any majority of its nodes serves without the others. */
    public boolean isAvailableWithMajority() {
        return availableWith.equals("majority");
    }

    /** Returns whether the profile denies that guarantee. A profile may also leave it open. */
    public boolean needsAllNodes() {
        return availableWith.equals("all");
    }

    /** Returns the profile by which a run of the store with this name is judged, also if the store brings none. */
    public StoreProfile judging(String store) {
        return whole.equals(StoreProfile.EMPTY) ? OlderProfiles.of(store) : whole;
    }

    /** Returns whether nodes with these flags give the strongest guarantees, whatever the default settings give. */
    public boolean isStrongestWith(Map<String, String> flags) {
        return strongestWith.entrySet().stream()
                .anyMatch(flag ->
                        flag.getValue().stream().anyMatch(value -> value.equalsIgnoreCase(flags.get(flag.getKey()))));
    }

    /** Returns how long nodes with these flags wait for a silent leader. */
    public Optional<Duration> electionTimeout(Map<String, String> flags) {
        return Optional.ofNullable(flags.get(whole.time().electionTimeoutFlag()))
                .filter(millis -> millis.matches("[1-9]\\d{0,4}"))
                .map(millis -> Duration.ofMillis(Long.parseLong(millis)))
                .or(whole.time()::electionTimeout);
    }
}
