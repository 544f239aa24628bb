package io.minos.scenarios.hunt;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.scenarios.hunt.HuntRunner.ShrinkOutput;
import io.minos.scenarios.shrink.ShrinkResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What came of shrinking a finding: {@value #FILE} in its directory, which is written last.
 *
 * @param seed of the run that was shrunk
 * @param millis how much of the hunt's time it took
 * @param outcome the size that is left and the repeat rate, or why there are none
 * @param files paths from the finding's directory, by what people call them
 * @param needs the families of the faults without which it did not recur; none in older hunts
 */
record ShrunkFinding(long seed, long millis, String outcome, Map<String, String> files, List<String> needs) {
    static final String FILE = "finding.json";

    ShrunkFinding {
        needs = needs == null ? List.of() : List.copyOf(needs);
        files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
    }

    /** @param out the finding's directory */
    static ShrunkFinding of(HuntFinding finding, Duration took, ShrinkOutput output, Path out) {
        Map<String, String> files = new LinkedHashMap<>();
        output.files()
                .forEach((title, file) -> files.put(title, out.relativize(file).toString()));
        Path measured = out.resolve(ShrinkResult.FILE);
        List<String> needs = !Files.exists(measured)
                ? List.of()
                : HuntJson.read(measured, JsonNode.class)
                        .path("neededFamilies")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList();
        return new ShrunkFinding(finding.firstRun().seed(), took.toMillis(), output.outcome(), files, needs);
    }
}
