package io.minos.scenarios.gate;

import io.minos.format.Section;
import io.minos.reports.gate.Finding;
import io.minos.reports.gate.Policy;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import java.util.function.Predicate;

/** Reads policies, as strictly as scenarios are read. */
public final class PolicyFile {
    private PolicyFile() {}

    /**
     * @param file how complaints and reports name it
     * @param hasRun whether a run has a check that is not built in, so that every drafted policy can be read
     * @throws ScenarioException one line with the place, if it is no policy
     */
    public static Policy parse(String file, String yaml, Predicate<String> hasRun) {
        return ScenarioFile.read(
                file, yaml, Section.of("policy").include(PolicyForm.SECTION).map(top -> PolicyForm.read(top, hasRun)));
    }

    /** Returns the line of the policy that a finding is about, or its first if the finding holds without a field. */
    public static int line(String yaml, Finding finding) {
        // Without such an entry, this is the line of the whole field.
        return ScenarioFile.line(yaml, finding.rule() + (finding.subject().isEmpty() ? "" : "." + finding.subject()));
    }
}
