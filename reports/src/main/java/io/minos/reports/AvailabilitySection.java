package io.minos.reports;

import io.minos.checker.measure.service.AvailabilityCheck;
import io.minos.checker.verdict.Distribution;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.Availability;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Judgement.Recovery;
import io.minos.checker.verdict.Judgement.Window;
import io.minos.checker.verdict.Measure;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Table;
import io.minos.reports.plot.Bar;
import io.minos.reports.plot.Units;
import io.minos.reports.text.ServiceTable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows the outages of a run, and the faults that they followed. */
record AvailabilitySection(Markup page, Judgement judgement) {
    private static final String NONE = "–";

    void write() {
        distributions();
        Availability availability = judgement.availability();
        if (availability.windows().isEmpty() && availability.writeOutages().isEmpty()) {
            page.note("No outage of a second or more was found.");
        }
        windows("Outages", availability.windows());
        windows("Outages of writes", availability.writeOutages());
        List<Recovery> recoveries = availability.recoveries();
        if (!recoveries.isEmpty()) {
            page.leaf("h3", "Recovery")
                    .foldIf(
                            recoveries.size() > FaultGroups.EACH_MAX,
                            "After each of " + Units.count(recoveries.size(), "fault"),
                            () -> recoveries(recoveries));
        }
    }

    /** Shows what the clients of an experiment felt before, during and after its faults. */
    void service() {
        ServiceTable.of(judgement)
                .ifPresent(service -> page.section(ServiceTable.TITLE, () -> {
                    Table table = page.table(
                            "service", "", service.headings().stream().map(">"::concat));
                    service.rows().forEach((name, cells) -> table.row(name, cells.stream()));
                    service.unrecovered().ifPresent(sentence -> page.styled("flaw", Markup.strong(sentence)));
                }));
    }

    void distributions() {
        Map<?, ?> limits = judgement.run().get(AvailabilityCheck.LIMITS) instanceof Map<?, ?> given ? given : Map.of();
        Map<Measure, Distribution> distributions = judgement.availability().distributions();
        Table table = page.table("narrow", "Measure", ">Seen", ">Median", ">p90", ">Longest", ">Limit");
        for (Measure measure : Measure.values()) {
            Distribution seen = distributions.get(measure);
            // Limits judge this figure, which also covers an outage that several faults share.
            Optional<Long> longest = Optional.ofNullable(
                            judgement.availability().service())
                    .map(service -> service.longest().get(measure))
                    .map(outage -> outage.nanosMax() / 1_000_000)
                    .or(() -> Optional.ofNullable(seen).map(Distribution::maxMillis));
            table.row(
                    name(measure),
                    seen == null
                            ? Stream.of("0", NONE, NONE)
                            : Stream.of(
                                    Units.count(seen.count()),
                                    Units.millis(seen.medianMillis()),
                                    Units.millis(seen.p90Millis())),
                    longest.map(Units::millis).orElse(NONE),
                    limits.get(measure.text()) instanceof Number millis ? Units.millis(millis.longValue()) : NONE);
        }
        page.note(
                "The first row counts the outages of a second or more, and each other row the longest outage of each"
                        + " fault. Median and p90 are by nearest rank, and the longest is of all outages. A dash means not observed, which is not zero.");
    }

    private static String name(Measure measure) {
        return switch (measure) {
            case WITHOUT_SUCCESS -> "Outage of all requests";
            case NEW_LEADER -> "Time without a leader";
            case WRITES_AGAIN -> "Outage of writes";
            case ELSEWHERE -> "Outage of the other nodes";
            case EVERYWHERE_AFTER_HEAL -> "Outage of a node after the heal";
        };
    }

    private void windows(String title, List<Window> windows) {
        if (windows.isEmpty()) return;
        long most = windows.stream()
                .mapToLong(window -> window.toNanos() - window.fromNanos())
                .max()
                .orElseThrow();
        Table table = page.leaf("h3", title).table("narrow", ">From", ">To", ">Length", "", "Faults in force");
        for (Window window : windows) {
            long nanos = window.toNanos() - window.fromNanos();
            table.row(
                    Units.moment(window.fromNanos()),
                    Units.moment(window.toNanos()),
                    Units.duration(nanos),
                    Bar.of(nanos, most),
                    faults(
                            "none",
                            fault -> !fault.neverInjected()
                                    && fault.effectNanos() < window.toNanos()
                                    && (fault.healedNanos() == null || fault.healedNanos() > window.fromNanos())));
        }
    }

    /** Returns the numbers and kinds of these faults. */
    private String faults(String otherwise, Predicate<FaultRecord> wanted) {
        List<FaultRecord> all = judgement.faults();
        return IntStream.range(0, all.size())
                .filter(i -> wanted.test(all.get(i)))
                .mapToObj(i -> (i + 1) + " " + all.get(i).kind())
                .reduce((some, next) -> some + ", " + next)
                .orElse(otherwise);
    }

    private void recoveries(List<Recovery> recoveries) {
        long most = recoveries.stream()
                .flatMap(AvailabilitySection::figures)
                .filter(Objects::nonNull)
                .max(Long::compare)
                .orElse(1L);
        Table table = page.table(
                "",
                "Fault",
                Stream.of(Measure.NEW_LEADER, Measure.WRITES_AGAIN, Measure.ELSEWHERE, Measure.EVERYWHERE_AFTER_HEAL)
                        .map(AvailabilitySection::name));
        for (Recovery recovery : recoveries) {
            table.row(
                    faults(recovery.fault(), fault -> fault.id().equals(recovery.fault())),
                    figures(recovery)
                            .map(millis -> millis == null
                                    ? NONE
                                    : new Markup().text(Bar.of(millis, most), " " + Units.millis(millis))));
        }
    }

    private static Stream<@Nullable Long> figures(Recovery recovery) {
        return Stream.of(
                recovery.newLeaderMillis(),
                recovery.writesMillis(),
                recovery.firstSuccessMillis(),
                recovery.afterHealMillis());
    }
}
