package io.minos.scenarios.suite;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Says in a run's own directory which suite it belongs to. A gate then knows that other runs are missing even if it is
 * given copies of the runs without {@code campaign.json}.
 *
 * @param position of the run in the suite, from 1
 * @param runs how many the whole suite has
 * @param target as the suite names it
 */
record SuiteMembership(String suiteSha256, int position, int runs, String target) {
    private static final String FILE = "suite-run.json";
    private static final int BYTES_MAX = 64 << 10;
    private static final ObjectMapper JSON = new ObjectMapper();

    void write(Path run) throws IOException {
        Files.writeString(run.resolve(FILE), JSON.createObjectNode().put("suiteSha256", suiteSha256)
                .put("position", position).put("runs", runs).put("target", target) + "\n");
    }

    /**
     * Returns nothing for a run that is of no campaign, or of one of an older Minos.
     *
     * @throws IOException if the file is damaged
     */
    static Optional<SuiteMembership> of(Path run) throws IOException {
        Path file = run.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        JsonNode read = Files.size(file) > BYTES_MAX ? JSON.createObjectNode() : JSON.readTree(file.toFile());
        var member = new SuiteMembership(read.path("suiteSha256").asText(), read.path("position").asInt(),
                read.path("runs").asInt(), read.path("target").asText());
        if (member.position < 1 || member.position > member.runs || member.runs > Suite.RUNS_MAX) {
            throw new IOException("it names no run of a suite");
        }
        return Optional.of(member);
    }
}
