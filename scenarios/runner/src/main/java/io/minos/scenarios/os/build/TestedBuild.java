package io.minos.scenarios.os.build;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.reports.runs.Candidate;
import io.minos.reports.runs.Provenance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The build with which a run began, or that on which its upgrade ended.
 *
 * @param isFinal whether it is the latter
 */
public record TestedBuild(Provenance run, boolean isFinal) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Returns the builds of a run. It counts for the last one. */
    public static List<TestedBuild> of(Provenance run) {
        return Stream.of(false, true)
                .filter(isFinal ->
                        !isFinal || !run.fact(Provenance.FINAL_TARGET).isEmpty())
                .map(isFinal -> new TestedBuild(run, isFinal))
                .toList();
    }

    public boolean isLast() {
        return isFinal || run.fact(Provenance.FINAL_TARGET).isEmpty();
    }

    public Candidate build() {
        return isFinal ? run.candidate() : run.initial();
    }

    /** Returns the name of the fact that has its digest. */
    public String digestFact() {
        return isFinal ? Provenance.FINAL_SHA256 : Provenance.SHA256;
    }

    /** Returns whether the run has recorded files. One on images has not, and neither has one that was killed. */
    public boolean hasFiles() {
        return run.facts().get(isFinal ? Provenance.FINAL_BUILD : Provenance.BUILD) instanceof Map<?, ?> record
                && record.containsKey("home");
    }

    /** Returns nothing if there is no record, or it is damaged. */
    Optional<RecordedBuild> files() {
        try {
            return !hasFiles()
                    ? Optional.empty()
                    : Optional.of(RecordedBuild.of(
                            JSON.valueToTree(run.facts().get(isFinal ? Provenance.FINAL_BUILD : Provenance.BUILD))));
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }
}
