package io.minos.reports.serve.page;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.Triage;
import io.minos.reports.serve.shelf.JudgedRun;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which runs are wanted, as the page's address says it. An empty text wants all.
 *
 * @param store a target, or one version of it
 * @param from the first day, in UTC, such as 2026-01-31; {@code to} is the last
 * @param words in a run's path, headline, scenario, store, seed, findings or fingerprints, as one text
 * @param page of the list, from 1
 */
public record Filter(String verdict, String scenario, String store, String from, String to, String words, int page) {
    public static final Filter ALL = new Filter("", "", "", "", "", "", 1);

    public Filter {
        if (!verdict.isEmpty()
                && Stream.of(Verdict.values()).noneMatch(each -> each.name().equalsIgnoreCase(verdict))) {
            throw new IllegalArgumentException("There is no verdict " + verdict + ": it is valid, invalid or unknown.");
        }
        day(from);
        day(to);
    }

    /**
     * @param query the address's parameters
     * @throws IllegalArgumentException a sentence
     */
    public static Filter of(Map<String, List<String>> query) {
        String page = first(query, "page");
        return new Filter(
                first(query, "verdict").toLowerCase(Locale.ROOT),
                first(query, "scenario"),
                first(query, "store"),
                first(query, "from"),
                first(query, "to"),
                first(query, "q"),
                page.matches("[1-9]\\d{0,6}") ? Integer.parseInt(page) : 1);
    }

    private static String first(Map<String, List<String>> query, String name) {
        return query.getOrDefault(name, List.of()).stream()
                .findFirst()
                .orElse("")
                .strip();
    }

    private static Optional<LocalDate> day(String text) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(LocalDate.parse(text));
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(text + " is not a date: write it as 2026-01-31.", e);
        }
    }

    public boolean accepts(JudgedRun run) {
        return (verdict.isEmpty() || run.verdict().name().equalsIgnoreCase(verdict)) && acceptsButForVerdict(run);
    }

    boolean acceptsButForVerdict(JudgedRun run) {
        return (scenario.isEmpty() || run.subject().scenario().equals(scenario))
                && (store.isEmpty()
                        || run.subject().target().equals(store)
                        || run.subject().store().equals(store))
                && day(from).filter(first -> run.began().isBefore(start(first))).isEmpty()
                && day(to).filter(last -> !run.began().isBefore(start(last.plusDays(1))))
                        .isEmpty()
                && (words.isEmpty() || text(run).toLowerCase(Locale.ROOT).contains(searched()));
    }

    /** People write the number of a bug as #15220, too. */
    private String searched() {
        return words.replaceFirst("^#(?=\\d+$)", "").toLowerCase(Locale.ROOT);
    }

    private static Instant start(LocalDate day) {
        return day.atStartOfDay(ZoneOffset.UTC).toInstant();
    }

    private static String text(JudgedRun run) {
        return String.join(
                "\n",
                run.path(),
                run.sentence(),
                run.subject().kind(),
                run.subject().store() + "@" + run.sha256(),
                "seed " + run.subject().seed(),
                String.join("\n", run.fingerprints()),
                run.triage().all().stream()
                        .map(Triage.Item::finding)
                        .map(finding -> finding.id() + "\n" + finding.title()
                                + (finding.knownBug() == null
                                        ? ""
                                        : "\n" + finding.knownBug().link()))
                        .collect(Collectors.joining("\n")));
    }

    boolean isAll() {
        return equals(ALL);
    }

    Filter withVerdict(String other) {
        return new Filter(other, scenario, store, from, to, words, 1);
    }

    Filter withWords(String other) {
        return new Filter(verdict, scenario, store, from, to, other, 1);
    }

    Filter withKind(String otherScenario, String otherStore) {
        return new Filter(verdict, otherScenario, otherStore, from, to, words, 1);
    }

    Filter withPage(int other) {
        return new Filter(verdict, scenario, store, from, to, words, other);
    }

    /** The address of a page with this filter. */
    String on(String address) {
        Map<String, String> parameters = new LinkedHashMap<>();
        parameters.put("verdict", verdict);
        parameters.put("scenario", scenario);
        parameters.put("store", store);
        parameters.put("from", from);
        parameters.put("to", to);
        parameters.put("q", words);
        parameters.put("page", page == 1 ? "" : String.valueOf(page));
        String query = parameters.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> each.getKey() + "=" + Links.word(each.getValue()))
                .collect(Collectors.joining("&"));
        return query.isEmpty() ? address : address + "?" + query;
    }
}
