package io.minos.scenarios.hunt;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.BoundedJson;
import io.minos.reports.FileProblem;
import io.minos.reports.Reports;
import io.minos.reports.finding.TriageJson;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.hunt.draw.Feature;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes {@value #FILE}, and reads and writes the small records that it is derived from. */
final class HuntJson {
    static final String FILE = "hunt.json";

    private static final int FORMAT_VERSION = 1;
    private static final ObjectMapper JSON = new ObjectMapper(BoundedJson.factory())
            .enable(SerializationFeature.INDENT_OUTPUT)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** The fields that are read back. */
    record Origin(
            int formatVersion,
            long firstSeed,
            HuntSubject subject,
            @Nullable JsonNode counts,
            @Nullable HuntEffort effort) {
        /** An older hunt has not measured any. */
        HuntEffort effortSoFar() {
            return effort == null ? HuntEffort.NONE : effort;
        }

        long runs() {
            return counts == null
                    ? 0
                    : counts.properties().stream()
                            .mapToLong(each -> each.getValue().asLong())
                            .sum();
        }
    }

    private HuntJson() {}

    static Origin origin(Path directory) {
        Path file = directory.resolve(FILE);
        Origin origin = read(file, Origin.class);
        if (origin.formatVersion() != FORMAT_VERSION || origin.subject() == null) {
            throw new HarnessFailure(file + " is not a hunt of format " + FORMAT_VERSION + ", which this Minos reads");
        }
        return origin;
    }

    /** @throws HarnessFailure one line, if the file cannot be read */
    static <T> T read(Path file, Class<T> type) {
        try {
            return BoundedJson.read(JSON, file, type);
        } catch (IOException e) {
            throw new HarnessFailure(
                    FileProblem.in(e).orElse(file + " is damaged; delete it to continue without it"), e);
        }
    }

    static void write(Path file, Object value) throws IOException {
        Reports.replace(file, JSON.writeValueAsString(value) + "\n");
    }

    static ObjectNode of(HuntState hunt) {
        ObjectNode json = JSON.createObjectNode()
                .put("formatVersion", FORMAT_VERSION)
                .put("ending", hunt.campaign().ending().text())
                .put("exitCode", hunt.campaign().outcome().exitCode())
                .putPOJO("triage", TriageJson.of(hunt.triage()))
                .put("sentence", HuntText.verdict(hunt))
                .put("shard", hunt.campaign().shard().toString())
                .put("firstSeed", hunt.firstSeed())
                .put("spentMillis", hunt.spent().toMillis())
                .put("shrinkingMillis", hunt.spentShrinking().toMillis())
                .put("runsPerHour", hunt.runsPerHour())
                .putPOJO("counts", hunt.campaign().counts())
                .putPOJO("effort", hunt.effort());
        ArrayNode findings = json.putArray("findings");
        hunt.fresh().forEach(finding -> findings.add(finding(hunt, finding)));
        hunt.known().stream()
                .filter(finding -> finding.item().finding().knownBug() == null)
                .forEach(finding -> findings.add(finding(hunt, finding)));
        ArrayNode known = json.putArray("knownBugs");
        hunt.knownBugs()
                .forEach((bug, runs) -> known.addObject().putPOJO("bug", bug).putPOJO("runs", paths(runs)));
        ObjectNode unknown = json.putObject("unknown");
        hunt.unknownByCause().forEach((cause, runs) -> unknown.putPOJO(cause, paths(runs)));
        ObjectNode toConfirm = json.putObject("toConfirm");
        hunt.toConfirm().forEach(run -> toConfirm.putPOJO(CampaignDirectory.RUNS + "/" + run.name(), run.toConfirm()));
        json.putPOJO("excused", paths(hunt.excused()));
        coverage(json, hunt.coverage());
        pairs(json.putObject("pairs"), hunt.pairs());
        return json.putPOJO("subject", hunt.subject());
    }

    private static ObjectNode finding(HuntState hunt, HuntFinding finding) {
        Optional<String> directory = hunt.directories(finding).stream().findFirst();
        ObjectNode entry = JSON.createObjectNode()
                .put("id", finding.id())
                .put("name", directory.orElse(finding.name()))
                .put("summary", finding.summary())
                .putPOJO("fingerprints", finding.fingerprints())
                .putPOJO("otherCrashes", finding.otherCrashes())
                .put("foundAfterMillis", hunt.timeUntil(finding).toMillis())
                .putPOJO("runs", paths(finding.runs()));
        directory.ifPresent(name -> entry.putPOJO("shrunk", hunt.shrunk().get(name)));
        return entry;
    }

    private static void coverage(ObjectNode json, FeatureCoverage coverage) {
        json.putPOJO("neverReached", coverage.neverReached()).putPOJO("states", coverage.states());
        ArrayNode features = json.putArray("features");
        coverage.possible()
                .forEach(feature -> features.addObject()
                        .put("dimension", feature.dimension())
                        .put("value", feature.value())
                        .put("drawn", coverage.runsThatDrew(feature))
                        .put("met", coverage.runsThatMet(feature)));
        coverage.assertions()
                .forEach((message, runs) -> json.withArrayProperty("assertions")
                        .addObject()
                        .put("message", message)
                        .put("met", runs));
        ObjectNode matrix = json.putObject("faultsByWorkload");
        for (String fault : coverage.possible(Feature.FAULT)) {
            ObjectNode row = matrix.putObject(fault);
            coverage.possible(Feature.WORKLOAD)
                    .forEach(workload -> row.put(workload, coverage.runsThatMet(fault, workload)));
        }
    }

    private static void pairs(ObjectNode json, PairCoverage coverage) {
        json.put("possible", coverage.possible().size()).put("met", coverage.reached());
        ObjectNode unmet = json.putObject("runsInVain");
        coverage.possible().stream()
                .filter(pair -> coverage.runsThatMet(pair) == 0)
                .forEach(pair -> unmet.put(pair, coverage.runsInVain(pair)));
    }

    private static List<String> paths(List<HuntedRun> runs) {
        return runs.stream().map(HuntedRun::path).toList();
    }
}
