package io.minos.reports.gate;

import io.minos.reports.JunitXml;
import io.minos.reports.JunitXml.Case;
import java.util.LinkedHashMap;
import java.util.Map;

/** {@code junit.xml}: one test case a finding. A demand that is not met is an error, and what speaks against the release a failure. */
final class GateJunit {
    private GateJunit() {}

    static String of(Decision decision) {
        Map<String, Object> properties = new LinkedHashMap<>();
        properties.put("decision", decision.words());
        properties.put("headline", decision.headline());
        decision.candidates().forEach(summary ->
                properties.put("candidate " + summary.candidate().id(), summary.candidate().sha256()));
        properties.put("policy", decision.policy());
        properties.put("day", decision.day());
        decision.waivers().forEach(use -> properties.put("waiver " + use.waiver().subject(), use.says()));
        return JunitXml.of("minos.gate", properties, decision.findings().stream()
                .map(finding -> new Case(finding.rule(), finding.title(), 0, finding.verdict(), finding.says(), finding.text())).toList());
    }
}
