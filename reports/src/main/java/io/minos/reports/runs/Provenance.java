package io.minos.reports.runs;

import io.minos.checker.measure.plan.PlanAccount;
import io.minos.reports.RunFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads from a run's facts what it tested, when and for how long. Older runs lack some of these facts. */
public record Provenance(Map<String, Object> facts) {
    /** The SHA-256 of the program that the nodes started with, and the names of the files that it covers. */
    public static final String SHA256 = "targetSha256";

    public static final String FILES = "targetFiles";
    /** The files of the build as the nodes showed them, with the two fields below. Older runs lack it. */
    public static final String BUILD = "targetBuild";

    public static final String DECLARED_SHA256 = "declaredSha256";
    public static final String DOUBT = "doubt";
    /** The same for a build of images, which has no such files. */
    public static final String IMAGE_DOUBT = "targetDoubt";
    /** The program that all nodes of an upgrade run are running when the load ends. */
    public static final String FINAL_TARGET = "finalTarget";

    public static final String FINAL_VERSION = "finalTargetVersion";
    public static final String FINAL_SHA256 = "finalTargetSha256";
    public static final String FINAL_BUILD = "finalTargetBuild";
    /** Present if the nodes run different programs when the load ends. */
    public static final String MIXED_VERSIONS = "mixedVersions";
    /** The absolute places of the user's own classes. It is present only if the run had any. */
    public static final String CLASS_PATH = "classPath";
    /** The SHA-256 of the scenario's content. */
    public static final String SCENARIO_SHA256 = "scenarioSha256";
    /** The duration that the scenario states. It is present only if the load was planned to be shorter. */
    public static final String SCENARIO_DURATION = "scenarioDurationMillis";
    /** The flags, parameters and commands with which the nodes ran. Older runs lack it. */
    public static final String SETTINGS = "targetSettings";
    /** The ways in which a built-in store is documented to guarantee less than the default, if there are any. */
    public static final String DOCUMENTED_WEAKNESSES = "documentedWeaknesses";
    /** How often the scenario failed before a fix, as its file states it: {@code failed} of {@code runs}. */
    public static final String REPEAT_RATE = "repeatRate";
    /** See {@link #skippedFaults}. */
    public static final String SKIPPED_FAULTS = "faultsLeftOut";
    /** Clauses on the workloads and other parts that the scenario requires and the run lacks, apart from faults. */
    public static final String LEFT_OUT = "partsLeftOut";
    /** Clauses on how the run has a lower rate or fewer clients than its scenario, or stand-ins for its commands. */
    public static final String LOWERED = "lowered";
    /** See {@link #skipReasons}. */
    public static final String SKIP_REASONS = "skipReasons";

    private static final String SIMULATOR = "simulator";
    private static final Pattern PLANTED_BUG = Pattern.compile("(?:with the planted bug|--mutant)[ =]([\\w-]+)");

    public Provenance(RecordedRun run) {
        this(run.judgement().run());
    }

    /** Returns an empty text if the run does not have this fact. */
    public String fact(String name) {
        return String.valueOf(facts.getOrDefault(name, ""));
    }

    /** Returns the build that the run counts for: the one that its load ended on. */
    public Candidate candidate() {
        if (isSimulated()) {
            return new Candidate(SIMULATOR, fact("version"), "");
        }
        if (!fact(FINAL_TARGET).isEmpty()) {
            return new Candidate(fact(FINAL_TARGET), fact(FINAL_VERSION), fact(FINAL_SHA256));
        }
        List<String> upgrades = upgradedTo();
        return upgrades.isEmpty() || isMixed()
                ? initial()
                : new Candidate(fact("target"), upgrades.get(upgrades.size() - 1), "");
    }

    /** Returns the build that the nodes started with. */
    public Candidate initial() {
        return new Candidate(fact("target"), fact("targetVersion"), fact(SHA256));
    }

    /** Returns sentences on why the digest may not stand for the build that ran, and on what to do about that. */
    public Optional<String> buildDoubt() {
        if (!facts.containsKey(BUILD) && declaresNoStore()) {
            return Optional.of("Its digest covers only " + fact(FILES) + ", and not the store. Repeat the run.");
        }
        return Stream.of(ofBuild(BUILD, DOUBT), ofBuild(FINAL_BUILD, DOUBT), fact(IMAGE_DOUBT))
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    /** Returns the digest of the declared files of {@link #candidate}, which is all that some runs know of it. */
    public String declaredSha256() {
        String build = fact(FINAL_TARGET).isEmpty() ? BUILD : FINAL_BUILD;
        return facts.containsKey(build)
                ? ofBuild(build, DECLARED_SHA256)
                : candidate().sha256();
    }

    /** Returns whether the run would have recorded the files that its nodes used, and was killed before that. */
    public boolean endedBeforeBuild() {
        return facts.containsKey(SETTINGS)
                && !facts.containsKey(BUILD)
                && fact("images").isEmpty()
                && !isAttached()
                && !isSimulated();
    }

    private boolean declaresNoStore() {
        return !fact(FILES).isEmpty()
                && SystemPrograms.lackStore(List.of(fact(FILES).split(", ")));
    }

    private String ofBuild(String build, String field) {
        return facts.get(build) instanceof Map<?, ?> fields && fields.get(field) instanceof String text ? text : "";
    }

    /** Returns the versions that nodes were upgraded to, whether or not they stayed on them. */
    public List<String> upgradedTo() {
        return texts("upgradedTo");
    }

    /** Returns the kinds of the faults that the scenario had, injected or not. */
    public List<String> plannedFaults() {
        return texts("plannedFaults");
    }

    /** Returns the kinds of the scenario's faults that the cluster could not have, separated by commas. */
    public String skippedFaults() {
        return fact(SKIPPED_FAULTS);
    }

    /** Returns, by the kind of each skipped fault, the rest of a sentence that says why. */
    public Map<String, String> skipReasons() {
        Map<String, String> reasons = new TreeMap<>();
        if (facts.get(SKIP_REASONS) instanceof Map<?, ?> recorded) {
            recorded.forEach((kind, reason) -> reasons.put(String.valueOf(kind), String.valueOf(reason)));
        }
        return reasons;
    }

    public Optional<String> plantedBug() {
        if (!fact("mutant").isEmpty()) {
            return Optional.of(fact("mutant"));
        }
        Matcher named = PLANTED_BUG.matcher(String.join("\n", fact("targetVersion"), fact("version"), fact("command")));
        return named.find() ? Optional.of(named.group(1)) : Optional.empty();
    }

    public boolean isSimulated() {
        return fact("target").equals(SIMULATOR);
    }

    public boolean isAttached() {
        return !fact("attached").isEmpty();
    }

    public boolean isMixed() {
        return !fact(MIXED_VERSIONS).isEmpty();
    }

    /** Returns an empty text if the run did not record it. */
    public String scenarioSha256() {
        return fact(SCENARIO_SHA256);
    }

    public Optional<Instant> started() {
        return RunFacts.began(facts);
    }

    /** Returns the length of the load: as planned, or less if it was ended early. */
    public Optional<Duration> duration() {
        long missing = PlanAccount.in(facts)
                .map(account -> account.loadMillis().missing())
                .orElse(0L);
        return millis("durationMillis").map(planned -> planned.minusMillis(Math.min(missing, planned.toMillis())));
    }

    /** Returns the duration that the scenario states, if the run has recorded that it was shortened. */
    public Optional<Duration> scenarioDuration() {
        return millis(SCENARIO_DURATION);
    }

    private Optional<Duration> millis(String fact) {
        return facts.get(fact) instanceof Number millis
                ? Optional.of(Duration.ofMillis(millis.longValue()))
                : Optional.empty();
    }

    /** Returns whether the run's command line has this option. */
    public boolean hasOption(String option) {
        return (fact("command") + " ").contains(" " + option + " ");
    }

    private List<String> texts(String fact) {
        return facts.get(fact) instanceof List<?> values
                ? values.stream().map(String::valueOf).toList()
                : List.of();
    }
}
