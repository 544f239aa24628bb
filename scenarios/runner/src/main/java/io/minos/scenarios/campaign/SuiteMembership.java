package io.minos.scenarios.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.judge.JudgementFile;
import io.minos.format.output.Artifacts;
import io.minos.reports.Reports;
import io.minos.reports.runs.RecordedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Says in a run's result which campaign or hunt it belongs to. A gate then knows that other runs are missing even if it
 * is given copies of the results without {@code campaign.json}. A campaign's run also has it in a file of its own,
 * which outlasts a {@code recheck}.
 *
 * @param suite the suite's name; empty in a run of an older Minos
 * @param position of the run in the suite, from 1; 0 in a hunt
 * @param runs how many the whole suite has; 0 in a hunt, which plans no number
 * @param target as the suite names it
 */
record SuiteMembership(String suite, String suiteSha256, int position, int runs, String target) {
    private static final String FILE = "suite-run.json";
    private static final String FACT = "campaign";
    private static final int BYTES_MAX = 64 << 10;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param index of the run among the campaign's */
    static SuiteMembership in(CampaignState campaign, int index) {
        return new SuiteMembership(
                campaign.suite(),
                campaign.suiteSha256(),
                campaign.isHunt() ? 0 : index + 1,
                campaign.isHunt() ? 0 : campaign.runs().size(),
                campaign.runs().get(index).target());
    }

    boolean isOfHunt() {
        return runs == 0;
    }

    void write(Path run) throws IOException {
        JsonNode member = JSON.valueToTree(this);
        if (!isOfHunt()) {
            Artifacts.replace(run.resolve(FILE), member + "\n");
        }
        JsonNode result = JSON.readTree(JudgementFile.toJson(JudgementFile.read(run.resolve(Reports.RESULT))));
        result.withObject("/run").set(FACT, member);
        Reports.replace(run.resolve(Reports.RESULT), result.toPrettyString() + "\n");
    }

    /**
     * Returns nothing for a run that is of no campaign, or of one of an older Minos.
     *
     * @throws IOException if the record is damaged
     */
    static Optional<SuiteMembership> of(RecordedRun run) throws IOException {
        Path file = run.directory().resolve(FILE);
        JsonNode read;
        if (Files.exists(file)) {
            read = Files.size(file) > BYTES_MAX ? JSON.createObjectNode() : JSON.readTree(file.toFile());
        } else if (run.judgement().run().get(FACT) instanceof Map<?, ?> fact) {
            read = JSON.valueToTree(fact);
        } else {
            return Optional.empty();
        }
        var member = new SuiteMembership(
                read.path("suite").asText(),
                read.path("suiteSha256").asText(),
                read.path("position").asInt(),
                read.path("runs").asInt(-1),
                read.path("target").asText());
        if (!member.isOfHunt()
                && (member.position < 1 || member.position > member.runs || member.runs > Suite.RUNS_MAX)) {
            throw new IOException("it names no run of a suite");
        }
        return Optional.of(member);
    }
}
