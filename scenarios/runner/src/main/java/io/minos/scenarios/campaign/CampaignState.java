package io.minos.scenarios.campaign;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.Quantity;
import io.minos.checker.judge.BoundedJson;
import io.minos.reports.FileProblem;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageJson;
import io.minos.scenarios.pool.Ending;
import io.minos.scenarios.shrink.RepeatRate;
import io.minos.scenarios.shrink.regression.Repeats;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a campaign is to run, and how it has ended so far: {@value #FILE}.
 *
 * @param suite its name
 * @param suiteSha256 the same for suites that run the same
 * @param runs of the whole suite, in its order; of a hunt, those that it has begun
 * @param unusable what was found and does not count, a sentence each
 * @param mergedShards of a hunt that is the result of a merge, the shards whose runs it has
 * @param repeatRates how often the bug of each regression showed, by the name of its scenario
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonPropertyOrder({
    "formatVersion",
    "ending",
    "sentence",
    "suite",
    "suiteSha256",
    "shard",
    "counts",
    "unusable",
    "mergedShards",
    "runs"
})
public record CampaignState(
        int formatVersion,
        String suite,
        String suiteSha256,
        Shard shard,
        List<CampaignRun> runs,
        List<String> unusable,
        List<Shard> mergedShards,
        Map<String, RepeatRate> repeatRates) {
    static final int FORMAT_VERSION = 1;
    /** A hunt has no list of runs in advance. Its own format keeps an older Minos from taking it for a suite. */
    static final int HUNT_FORMAT_VERSION = 2;

    static final String FILE = "campaign.json";
    /** A hunt passes while at most one run in so many is UNKNOWN. */
    private static final int HUNT_RUNS_PER_UNKNOWN = 5;

    private static final ObjectMapper JSON = new ObjectMapper(BoundedJson.factory())
            .enable(SerializationFeature.INDENT_OUTPUT)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    public CampaignState {
        runs = runs == null ? List.of() : List.copyOf(runs);
        unusable = unusable == null ? List.of() : List.copyOf(unusable);
        mergedShards = mergedShards == null
                ? List.of()
                : mergedShards.stream()
                        .filter(Objects::nonNull)
                        .distinct()
                        .sorted(Comparator.comparingInt(Shard::count).thenComparingInt(Shard::index))
                        .toList();
        repeatRates = repeatRates == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(repeatRates));
    }

    /** Creates one without measured regressions. */
    public CampaignState(
            int formatVersion,
            String suite,
            String suiteSha256,
            Shard shard,
            List<CampaignRun> runs,
            List<String> unusable,
            List<Shard> mergedShards) {
        this(formatVersion, suite, suiteSha256, shard, runs, unusable, mergedShards, Map.of());
    }

    /** Creates one that is no merge of a hunt's shards. */
    public CampaignState(
            int formatVersion,
            String suite,
            String suiteSha256,
            Shard shard,
            List<CampaignRun> runs,
            List<String> unusable) {
        this(formatVersion, suite, suiteSha256, shard, runs, unusable, List.of());
    }

    /** Returns a hunt that has begun no run yet. Hunts with the same digest can be merged. */
    public static CampaignState ofHunt(String subjectSha256, Shard shard) {
        return new CampaignState(HUNT_FORMAT_VERSION, "hunt", subjectSha256, shard, List.of(), List.of());
    }

    @JsonIgnore
    public boolean isHunt() {
        return formatVersion == HUNT_FORMAT_VERSION;
    }

    /**
     * The worst of its runs. A hunt tolerates a few UNKNOWN ones, since some drawn runs test too little,
     * but none with an exit or a hang that may be a bug.
     */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public Ending ending() {
        return worst(runs.stream().map(CampaignRun::ending).toList());
    }

    /** Returns the ending without the findings that the baseline accepts, which decides the exit code. */
    public Ending outcome() {
        return worst(runs.stream().map(CampaignRun::outcome).toList());
    }

    private Ending worst(List<Ending> endings) {
        Ending worst = Ending.worst(
                        Stream.concat(endings.stream(), missingShards().stream().map(any -> Ending.MISSING)))
                .orElse(isHunt() ? Ending.UNKNOWN : Ending.ELSEWHERE);
        boolean fewAreUnknown = isHunt()
                && !runs.isEmpty()
                && runs.stream().allMatch(run -> run.toConfirm().isEmpty())
                && Collections.frequency(endings, Ending.UNKNOWN) * HUNT_RUNS_PER_UNKNOWN <= runs.size();
        return worst == Ending.UNKNOWN && fewAreUnknown ? Ending.VALID : worst;
    }

    /** Returns a sentence that explains the exit code, if the baseline has changed it. */
    public Optional<String> acceptance() {
        Ending outcome = outcome();
        long count = runs.stream().filter(run -> run.outcome() == outcome).count();
        String objection = switch (outcome) {
            case UNKNOWN -> ", but " + Quantity.of(count, "run") + " stayed undecided";
            case MISSING -> ", but runs are missing";
            case FAILED -> ", but Minos itself failed in " + Quantity.of(count, "run");
            default -> "";
        };
        return outcome == ending()
                ? Optional.empty()
                : Optional.of("The baseline accepts every finding" + objection + ", so the exit code is "
                        + outcome.exitCode() + ".");
    }

    /** Says for each regression whose bug has not returned how sure that is. */
    public List<String> assurances() {
        Map<List<String>, List<Ending>> endings = runs.stream()
                .filter(run -> repeatRates.containsKey(String.valueOf(run.scenario())))
                .collect(Collectors.groupingBy(
                        run -> List.of(run.scenario(), run.target()),
                        LinkedHashMap::new,
                        Collectors.mapping(CampaignRun::ending, Collectors.toList())));
        endings.values().removeIf(all -> all.contains(Ending.INVALID) || !all.contains(Ending.VALID));
        return endings.entrySet().stream()
                .map(each -> {
                    int passed = Collections.frequency(each.getValue(), Ending.VALID);
                    return "The regression " + String.join(" on ", each.getKey()) + " "
                            + Repeats.comparison(repeatRates.get(each.getKey().get(0)), new RepeatRate(0, passed));
                })
                .toList();
    }

    /** Returns the shards that a merged hunt lacks. Its runs do not show that, since a hunt does not plan them. */
    public List<Shard> missingShards() {
        return Shard.missingAmong(mergedShards);
    }

    /** Returns the shards of a hunt whose runs are here, whether merged or not. */
    Stream<Shard> shards() {
        return Stream.concat(mergedShards.stream(), Stream.of(shard))
                .filter(each -> isHunt() && !each.equals(Shard.WHOLE));
    }

    /** Of this shard's runs, by ending. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public Map<Ending, Long> counts() {
        return runs.stream()
                .map(CampaignRun::ending)
                .filter(ending -> ending != Ending.ELSEWHERE)
                .collect(Collectors.groupingBy(
                        ending -> ending, () -> new EnumMap<>(Ending.class), Collectors.counting()));
    }

    /** {@code 8 runs: 6 valid, 1 missing, 1 invalid}. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public String sentence() {
        long count = counts().values().stream().mapToLong(Long::longValue).sum();
        return count
                + (count == 1 ? " run" : " runs")
                + counts().entrySet().stream()
                        .map(each -> each.getValue() + " " + each.getKey().text())
                        .collect(Collectors.joining(", ", count == 0 ? "" : ": ", ""));
    }

    CampaignState with(UnaryOperator<CampaignRun> change) {
        return withRuns(runs.stream().map(change).toList());
    }

    CampaignState withRuns(List<CampaignRun> others) {
        return new CampaignState(formatVersion, suite, suiteSha256, shard, others, unusable, mergedShards, repeatRates);
    }

    CampaignState withShards(Stream<Shard> more) {
        return new CampaignState(
                formatVersion,
                suite,
                suiteSha256,
                shard,
                runs,
                unusable,
                Stream.concat(mergedShards.stream(), more).toList(),
                repeatRates);
    }

    /** Whether it is the same part of the same suite. */
    boolean continues(CampaignState other) {
        return suiteSha256.equals(other.suiteSha256) && shard.equals(other.shard);
    }

    /** Jackson leaves null what a file lacks. */
    private boolean isWhole() {
        return repeatRates.values().stream()
                        .allMatch(rate -> rate != null
                                && rate.failed() >= 0
                                && rate.failed() <= rate.runs()
                                && rate.runs() <= Suite.RUNS_MAX)
                && suiteSha256 != null
                && shard != null
                && (isHunt() || !runs.isEmpty())
                && runs.stream()
                        .allMatch(run -> run.name() != null
                                && run.name().indexOf('\0') < 0
                                && run.target() != null
                                && run.ending() != null
                                && run.fingerprints().stream().allMatch(text -> text.split("/", -1).length > 2)
                                && (!isHunt() || run.name().equals(CampaignRun.drawnName(run.seed()))));
    }

    String toJson(Triage triage) {
        ObjectNode json = JSON.createObjectNode()
                .put("formatVersion", formatVersion)
                .put("ending", ending().text())
                .put("exitCode", outcome().exitCode());
        json.set("triage", TriageJson.of(triage));
        json.setAll(JSON.<ObjectNode>valueToTree(this));
        try {
            return JSON.writeValueAsString(json) + "\n";
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @throws HarnessFailure one line: the file cannot be read, or is none of a version that this Minos reads */
    static CampaignState read(Path file) {
        try {
            CampaignState campaign = BoundedJson.read(JSON, file, CampaignState.class);
            if (campaign.formatVersion != FORMAT_VERSION && !campaign.isHunt()) {
                throw new HarnessFailure(file + " has campaign format " + campaign.formatVersion + "; this Minos reads "
                        + FORMAT_VERSION + " and " + HUNT_FORMAT_VERSION + ".");
            }
            if (!campaign.isWhole()) {
                throw new HarnessFailure(file + " is not a campaign record: it lacks its suite or its runs.");
            }
            return campaign;
        } catch (JsonProcessingException e) {
            throw new HarnessFailure(
                    file + " is not a campaign record: "
                            + e.getOriginalMessage().lines().findFirst().orElse(""),
                    e);
        } catch (IOException e) {
            throw new HarnessFailure(FileProblem.in(e).orElseGet(() -> file + " cannot be read: " + e.getMessage()), e);
        }
    }
}
