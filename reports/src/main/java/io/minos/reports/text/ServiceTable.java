package io.minos.reports.text;

import io.minos.checker.measure.service.AvailabilityCheck;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.ServiceLevels;
import io.minos.checker.verdict.ServiceLevels.Period;
import io.minos.reports.plot.Units;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The service before, during and after the faults of an experiment, in the words of every report. */
public final class ServiceTable {
    public static final String TITLE = "Before, during and after";
    private static final String NONE = "–";
    private static final int NAMES_MAX = 4;

    private final ServiceLevels service;
    /** The periods by their headings. A period without load has no figures. */
    private final Map<String, Optional<Period>> periods = new LinkedHashMap<>();

    private ServiceTable(ServiceLevels service) {
        this.service = service;
        add("Before the faults", service.before());
        add("During the faults", service.during());
        add("After the last heal", service.after());
        if (service.degraded() != null) add("At the end", service.degraded());
    }

    /** Returns nothing unless the run has faults, and also a hypothesis, limits or a store that stayed degraded. */
    public static Optional<ServiceTable> of(Judgement judgement) {
        ServiceLevels service = judgement.availability().service();
        if (service == null || judgement.injectedFaults().isEmpty()) return Optional.empty();
        boolean isExperiment = judgement.experiment().hypothesis() != null
                || service.degraded() != null
                || judgement.checks().stream().anyMatch(check -> check.check().equals(AvailabilityCheck.NAME));
        var table = new ServiceTable(service);
        return isExperiment && table.periods.values().stream().anyMatch(Optional::isPresent)
                ? Optional.of(table)
                : Optional.empty();
    }

    private void add(String heading, @Nullable Period period) {
        periods.put(heading, Optional.ofNullable(period));
    }

    /** Returns the headings of the columns that follow the names of the rows. */
    public List<String> headings() {
        return List.copyOf(periods.keySet());
    }

    /** Returns the cells of each row, by its name. */
    public Map<String, List<String>> rows() {
        Map<String, List<String>> rows = new LinkedHashMap<>();
        rows.put("Length", cells(period -> Units.duration(period.nanos())));
        rows.put("Successes", cells(period -> Units.rate(period.perSecond(period.successes()))));
        if (periods.values().stream()
                .flatMap(Optional::stream)
                .anyMatch(period -> period.reads() + period.writes() > 0)) {
            rows.put(
                    "Reads and writes",
                    cells(period -> Units.rate(period.perSecond(period.reads())) + " and "
                            + Units.rate(period.perSecond(period.writes()))));
        }
        rows.put("Median latency", cells(period -> latency(period.p50Nanos())));
        rows.put("p99 latency", cells(period -> latency(period.p99Nanos())));
        rows.put(
                "Errors",
                cells(period -> period.errors() == 0
                        ? "none"
                        : Units.share(period.errors(), period.requests()) + " (" + Units.count(period.errors()) + " of "
                                + Units.count(period.requests()) + ")"));
        if (periods.values().stream().flatMap(Optional::stream).anyMatch(period -> period.errors() > 0)) {
            rows.put("Errors by type", cells(period -> mostFrequent(period.byError())));
            rows.put("Errors by node", cells(period -> mostFrequent(period.errorsByNode())));
        }
        return rows;
    }

    /** Returns the sentence about the members that were not seen to recover. */
    public Optional<String> unrecovered() {
        List<String> nodes = service.unrecovered();
        return nodes.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join(", ", nodes) + (nodes.size() == 1 ? " was" : " were")
                        + " not seen to recover: no request succeeded there after the last heal.");
    }

    private List<String> cells(Function<Period, String> cell) {
        return periods.values().stream()
                .map(period -> period.map(cell).orElse(NONE))
                .toList();
    }

    private static String latency(long nanos) {
        return nanos == 0 ? NONE : Units.duration(nanos);
    }

    private static String mostFrequent(Map<String, Long> counts) {
        List<Map.Entry<String, Long>> sorted = new ArrayList<>(counts.entrySet());
        sorted.sort(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()));
        String named = sorted.stream()
                .limit(NAMES_MAX)
                .map(count -> count.getKey() + ": " + Units.count(count.getValue()))
                .collect(Collectors.joining(", "));
        return sorted.isEmpty()
                ? NONE
                : named + (sorted.size() > NAMES_MAX ? ", and " + (sorted.size() - NAMES_MAX) + " more" : "");
    }
}
