package io.minos.scenarios.store.reference;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.F;
import io.minos.nemesis.process.Exec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The logs of the reference node's members, in the words of {@link F#RAFT_LOG}, as the node's own tool reads them. */
final class RaftLogs {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration WITHIN = Duration.ofSeconds(60);

    private final List<String> node;

    /** @param node the words that start the reference node */
    RaftLogs(List<String> node) {
        this.node = List.copyOf(node);
    }

    /**
     * @param memberId 0: not known
     * @throws IOException the tool cannot read it
     */
    ObjectNode read(String name, long memberId, Path wal) throws IOException {
        List<String> command = Stream.concat(node.stream(), Stream.of("wal", "digest", wal.toString())).toList();
        var note = (ObjectNode) JSON.readTree(
                Exec.of(command).named("reading " + name + "'s log").within(WITHIN).tied().output());
        String id = Long.toHexString(memberId);
        for (JsonNode vote : note.path("votes")) {
            markLearner((ObjectNode) vote, id);
        }
        return note.put("node", name).put("member", id);
    }

    /** Whether it voted for itself as a learner by its own log. */
    private static void markLearner(ObjectNode vote, String id) {
        JsonNode learners = vote.remove("learners");
        for (JsonNode learner : learners) {
            if (learner.asText().equals(id) && vote.path("for").asText().equals(id)) {
                vote.put("learner", true);
            }
        }
    }
}
