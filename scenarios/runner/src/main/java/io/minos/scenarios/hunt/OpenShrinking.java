package io.minos.scenarios.hunt;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.nemesis.internal.threads.Daemons;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.hunt.HuntRunner.ShrinkOutput;
import io.minos.scenarios.shrink.ShrinkResult;
import io.minos.scenarios.suite.CampaignDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** A finding that is being shrunk beside a hunt's runs. */
final class OpenShrinking {
    private final HuntFinding finding;
    private final HuntDirectory directory;
    private final Path out;
    private final CompletableFuture<ShrinkOutput> result = new CompletableFuture<>();

    OpenShrinking(HuntFinding finding, HuntDirectory directory) throws IOException {
        this.finding = finding;
        this.directory = directory;
        out = directory.beginShrinking(finding);
    }

    void start(HuntRunner runner, HuntSteps steps, Duration budget, Runnable whenDone) {
        Path run = directory.place(finding.firstRun().seed());
        DeadlineThread<ShrinkOutput> step = steps.start("hunt-shrink",
                () -> runner.shrink(run, finding.symptom(), out, budget));
        Daemons.start("hunt-deadline", () -> {
            try {
                result.complete(steps.await(step, budget));
            } catch (ExecutionException | InterruptedException e) {
                result.completeExceptionally(Objects.requireNonNullElse(e.getCause(), e));
            }
            whenDone.run();
        });
    }

    boolean isDone() {
        return result.isDone();
    }

    /** Records the result, which may be a failure, and returns the lines that tell of it. */
    List<String> record(Duration took) throws IOException, InterruptedException {
        ShrinkOutput output;
        try {
            output = result.get();
        } catch (ExecutionException | CancellationException e) {
            Throwable failure = Objects.requireNonNullElse(e.getCause(), e);
            HuntSteps.writeFailure(failure, out);
            output = new ShrinkOutput(
                    "It could not be shrunk: " + String.valueOf(failure.getMessage()),
                    Map.of("failure", out.resolve(CampaignDirectory.FAILURE)));
        }
        Map<String, String> files = new LinkedHashMap<>();
        output.files().forEach((title, file) -> files.put(title, out.relativize(file).toString()));
        Path measured = out.resolve(ShrinkResult.FILE);
        List<String> needs = !Files.exists(measured) ? List.of() : HuntJson.read(measured, JsonNode.class)
                .path("neededFamilies").valueStream().map(JsonNode::asText).toList();
        directory.endShrinking(finding,
                new ShrunkFinding(finding.firstRun().seed(), took.toMillis(), output.outcome(), files, needs));
        return HuntText.ofShrinking(output);
    }

    void discard() throws IOException {
        FileTrees.delete(directory.place(finding));
    }
}
