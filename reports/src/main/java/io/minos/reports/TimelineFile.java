package io.minos.reports;

import io.minos.checker.check.profile.LogClock;
import io.minos.checker.history.Event;
import io.minos.checker.verdict.Judgement;
import io.minos.format.output.Artifacts;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Page;
import io.minos.reports.timeline.TimelineAssets;
import io.minos.reports.timeline.TimelineData;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@code timeline.html} while the history is read for the report. The file is large, and a disk without room for
 * it must not cost a run its verdict: a failure is kept, and the report names it.
 */
final class TimelineFile implements AutoCloseable {
    private final Path file;
    private final List<TimelineViolations.Entry> violations;
    private final @Nullable ForeignHistory foreign;
    private @Nullable TimelineData data;
    private @Nullable IOException failure;

    /** @param foreign null if the history is in Minos's own terms */
    TimelineFile(Path file, Judgement judgement, @Nullable ForeignHistory foreign, TimelineData.Capacity capacity) {
        this.file = file;
        this.violations = TimelineViolations.of(judgement);
        this.foreign = foreign;
        try {
            data = new TimelineData(
                    file.toAbsolutePath().getParent(),
                    TimelineViolations.events(violations),
                    foreign == null ? List.of() : foreign.recording().operations(),
                    capacity);
        } catch (IOException e) {
            failure = e;
        }
    }

    void event(Event event, ByteBuffer line) {
        try {
            if (data != null && failure == null) data.event(event, line);
        } catch (UncheckedIOException e) {
            failure = e.getCause();
        }
    }

    /** Writes the page in place of an older one. Returns why that failed, as a sentence, or empty. */
    Optional<String> write(RunReport report) throws IOException {
        TimelineData complete = data;
        try {
            if (complete != null && failure == null) Artifacts.replace(file, out -> page(out, complete, report));
        } catch (IOException e) {
            failure = e;
        } catch (UncheckedIOException e) {
            failure = e.getCause();
        }
        if (failure == null) return Optional.empty();
        if (Files.isRegularFile(file)) Files.delete(file); // it would show an older judgement
        return Optional.of(Reports.TIMELINE + " could not be written: "
                + FileProblem.in(failure).orElse(String.valueOf(failure.getMessage())) + ".");
    }

    private void page(OutputStream out, TimelineData complete, RunReport report) throws IOException {
        report.words()
                .ifPresent(words -> new TreeMap<>(words.logs())
                        .forEach((node, log) -> complete.log(node, log, LogClock.of(words.events(), node))));
        String title = "Timeline, " + report.judgement().verdict() + ": "
                + report.facts().subject();
        String frame = Page.under(
                TimelineAssets.POLICY,
                title,
                TimelineAssets.STYLE,
                new Markup().open("body").raw(TimelineAssets.BODY).close());
        int end = frame.lastIndexOf("</body>");
        out.write(Artifacts.bytes(frame.substring(0, end)));
        complete.writeEagerParts(out, run(report));
        out.write(utf8("<script>" + TimelineAssets.SCRIPT + "</script>\n"));
        complete.writeLazyParts(out);
        out.write(utf8(frame.substring(end)));
    }

    private Map<String, Object> run(RunReport report) {
        Judgement judgement = report.judgement();
        Map<String, Object> run = new LinkedHashMap<>();
        run.put("subject", report.facts().subject());
        run.put("verdict", judgement.verdict().name());
        run.put("headline", Headline.of(judgement).sentence());
        RunFacts.began(judgement.run()).map(Instant::toString).ifPresent(started -> run.put("started", started));
        report.historyFlaw().ifPresent(flaw -> run.put("flaw", flaw));
        run.put("faults", judgement.injectedFaults());
        run.put("nemesis", foreign == null ? List.of() : foreign.recording().nemesis());
        run.put("orders", foreign == null ? List.of() : foreign.orders());
        run.put("violations", violations);
        return run;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        if (data != null) data.close();
    }
}
