package io.minos.scenarios.suite;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.BoundedJson;
import io.minos.reports.FileProblem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What a campaign is to run, and how it has ended so far: {@value #FILE}.
 *
 * @param suite its name
 * @param suiteSha256 the same for suites that run the same
 * @param runs of the whole suite, in its order; of a hunt, those that it has begun
 * @param unusable what was found and does not count, a sentence each
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonPropertyOrder({"formatVersion", "ending", "sentence", "suite", "suiteSha256", "shard", "counts", "unusable", "runs"})
public record CampaignState(int formatVersion, String suite, String suiteSha256, Shard shard, List<CampaignRun> runs, List<String> unusable) {
    static final int FORMAT_VERSION = 1;
    /** A hunt has no list of runs in advance. Its own format keeps an older Minos from taking it for a suite. */
    static final int HUNT_FORMAT_VERSION = 2;
    static final String FILE = "campaign.json";
    /** A hunt passes while at most one run in so many is UNKNOWN. */
    private static final int HUNT_RUNS_PER_UNKNOWN = 5;

    private static final ObjectMapper JSON = new ObjectMapper(BoundedJson.factory()).enable(SerializationFeature.INDENT_OUTPUT).disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    public CampaignState {
        runs = runs == null ? List.of() : List.copyOf(runs);
        unusable = unusable == null ? List.of() : List.copyOf(unusable);
    }

    /** Returns a hunt that has begun no run yet. Hunts with the same digest can be merged. */
    public static CampaignState ofHunt(String subjectSha256, Shard shard) {
        return new CampaignState(HUNT_FORMAT_VERSION, "hunt", subjectSha256, shard, List.of(), List.of());
    }

    @JsonIgnore
    public boolean isHunt() {
        return formatVersion == HUNT_FORMAT_VERSION;
    }

    /** The worst of its runs. A hunt tolerates a few UNKNOWN ones, since some drawn runs test too little. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public Ending ending() {
        Ending worst = runs.stream().map(CampaignRun::ending).max(Comparator.naturalOrder())
                .orElse(isHunt() ? Ending.UNKNOWN : Ending.ELSEWHERE);
        boolean fewAreUnknown = isHunt() && !runs.isEmpty()
                && counts().getOrDefault(Ending.UNKNOWN, 0L) * HUNT_RUNS_PER_UNKNOWN <= runs.size();
        return worst == Ending.UNKNOWN && fewAreUnknown ? Ending.VALID : worst;
    }

    /** Of this shard's runs, by ending. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public Map<Ending, Long> counts() {
        return runs.stream().map(CampaignRun::ending).filter(ending -> ending != Ending.ELSEWHERE)
                .collect(Collectors.groupingBy(ending -> ending, () -> new EnumMap<>(Ending.class), Collectors.counting()));
    }

    /** {@code 8 runs: 6 valid, 1 missing, 1 invalid}. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public String sentence() {
        long count = counts().values().stream().mapToLong(Long::longValue).sum();
        return count + (count == 1 ? " run" : " runs")
                + counts().entrySet().stream().map(each -> each.getValue() + " " + each.getKey().text()).collect(Collectors.joining(", ", count == 0 ? "" : ": ", ""));
    }

    CampaignState with(UnaryOperator<CampaignRun> change) {
        return withRuns(runs.stream().map(change).toList());
    }

    CampaignState withRuns(List<CampaignRun> others) {
        return new CampaignState(formatVersion, suite, suiteSha256, shard, others, unusable);
    }

    /** Whether it is the same part of the same suite. */
    boolean continues(CampaignState other) {
        return suiteSha256.equals(other.suiteSha256) && shard.equals(other.shard);
    }

    /** Jackson leaves null what a file lacks. */
    private boolean isWhole() {
        return suiteSha256 != null && shard != null && (isHunt() || !runs.isEmpty()) && runs.stream().allMatch(run ->
                run.name() != null && run.name().indexOf('\0') < 0 && run.target() != null && run.ending() != null
                        && (!isHunt() || run.name().equals(CampaignRun.drawnName(run.seed()))));
    }

    String toJson() {
        try {
            return JSON.writeValueAsString(this) + "\n";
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
            throw new HarnessFailure(file + " is not a campaign record: " + e.getOriginalMessage().lines().findFirst().orElse(""), e);
        } catch (IOException e) {
            throw new HarnessFailure(FileProblem.in(e).orElseGet(() -> file + " cannot be read: " + e.getMessage()), e);
        }
    }
}
