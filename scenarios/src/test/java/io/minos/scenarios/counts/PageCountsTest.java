package io.minos.scenarios.counts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.os.FileTrees;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts a recorded run of fifteen workloads by itself, and compares the counts with the console, the summary, the
 * JUnit file and the page. A new number in any of them fails the test until it has its line here.
 *
 * <p>Some counts are the result of a check's analysis, such as dependencies, and are only held to a bound. Times, rates,
 * the settings, the client's coverage table and the folded figures of each check are not compared.
 */
@Tag("long")
class PageCountsTest {
    private static final long SECOND = 1_000_000_000;
    private static final Path RECORDED = Path.of("src/test/testdata/counts");
    /** Times, rates and names, and the sentences that repeat what the driver and the client measured. */
    private static final Pattern NO_COUNT = Pattern.compile("[\\d.]+ ?(s|ms|µs|/s)\\b|\\b[nfp]\\d+\\b|\\d+th percentile"
            + "|term \\d+|\\d+ operations a second were requested.*|Never sent: .*|The run drew none .*|these settings .*"
            + "|^report .*");

    @TempDir
    Path directory;

    private final Map<Pattern, List<LongPredicate>> claims = new LinkedHashMap<>();
    private final Set<String> problems = new TreeSet<>();
    private final Map<String, List<JsonNode>> notes = new LinkedHashMap<>();
    private RawHistory history = new RawHistory(List.of());

    @Test
    void every_count_agrees_with_the_history() throws IOException {
        Path run = directory.resolve("run");
        FileTrees.copy(RECORDED, run);
        var console = new StringWriter();
        assertThat(Cli.execute(
                        new String[] {"recheck", run.toString()}, new PrintWriter(console), new PrintWriter(console)))
                .as("%s", console)
                .isZero();
        history = RawHistory.read(run.resolve("history.jsonl.gz"));
        String page = Files.readString(run.resolve("report.html"));
        checks(run);
        workloads();
        faults();
        operations();
        totals(console.toString(), page);

        String text = String.join(
                "\n",
                console.toString(),
                markdown(Files.readString(run.resolve("summary.md"))),
                junit(Files.readString(run.resolve("junit.xml"))),
                html(page));
        String rest = withoutQuotations(text.replaceAll("(?<=\\d),(?=\\d{3})", ""));
        for (var claim : claims.entrySet()) {
            rest = verified(claim.getKey(), claim.getValue(), rest);
        }
        rest.lines()
                .map(line -> NO_COUNT.matcher(line).replaceAll(""))
                .filter(line -> line.matches(".*\\d.*"))
                .forEach(line -> problems.add("not accounted for: " + line));

        assertThat(problems).isEmpty();
        assertThat(history.f("fault-healed").where("/value/effective", "false").count())
                .isZero();
        assertThat(page).as("only an injected fault can lack an effect").doesNotContain("no effect seen");
    }

    private void checks(Path run) throws IOException {
        RawHistory finals = history.ok("final-read");
        long nodes = history.f("run").elements("/value/nodes").count();
        claim(
                "# members agree on # keys",
                nodes,
                finals.serializable(true).elements("/value/kvs").distinct("/key"));
        Set<String> written =
                new TreeSet<>(history.ok("write|cas|add|delete|guarded-write").texts("/value/key"));
        written.addAll(
                history.ok(".*txn").elements("/value/ops").where("/0", "[^r].*").texts("/1"));
        claim("# keys with acknowledged changes, none lost in # final reads", atMost(written.size()), finals.count());
        claim(
                "# responses and # messages to watchers",
                history.operations().type("ok").count(),
                history.ok("watch").count() + history.f("watch-response").count());
        claim(
                "# answers, their revisions",
                atMost(history.where("/facts/revision", "[1-9].*").type("ok").count()));
        claim(
                "# serializable reads",
                history.ok("read|range|members|final-read").serializable(true).count());
        claim(
                "# observations of # keys",
                atMost(history.lines().toString().split("\"mod\"|\\[\"r\"").length),
                atMost(history.lines().stream()
                        .flatMap(line -> line.findValuesAsText("key").stream())
                        .distinct()
                        .count()));
        claim(
                "# changes acknowledged, each by itself, as # lists and # Raft logs",
                history.ok("member-(add|remove|promote)").count(),
                history.ok("member-list").count(),
                history.f("raft-log").count());
        long entries = history.f("raft-log").lines().stream()
                .mapToLong(log -> log.at("/value/commit").asLong())
                .sum();
        claim(
                "# terms with one leader each; # comparisons of entries between logs, each equal; # votes",
                history.f("leader").distinct("/value/term"),
                atMost(entries),
                history.f("raft-log").elements("/value/votes").count());
        claim("# comparisons between members", atMost(history.ok("hash-kv").count()));
        long logged = 0;
        for (Path log : FileTrees.entries(run.resolve("nodes"))) {
            logged += Files.readAllLines(log).size();
        }
        claim("# lines of # nodes", logged, nodes);
    }

    private void workloads() {
        RawHistory possible = history.type("ok|info").serializable(false);
        claim(
                "linearizable.register\\D*# operations on # keys",
                possible.f("read|write|cas|delete|final-read").area("r|c|m|p").count(),
                possible.f("read|write|cas|delete").area("r|c|m|p").distinct("/value/key"));
        RawHistory txns = possible.f("txn|guarded-txn|final-read").area("b|e|f|n|t");
        claim(
                "linearizable.txn\\D*# operations on # keys",
                txns.count(),
                atMost(txns.elements("/value/ops").distinct("/1")));
        claim(
                "# transactions and # dependencies",
                txns.type("ok").count(),
                atMost(3 * txns.elements("/value/ops").count()));
        RawHistory applied = history.ok("guarded-txn").writing(true);
        RawHistory reads = txns.type("ok").writing(false);
        claim(
                "# reads of # banks with # transfers",
                atMost(reads.area("b").count()),
                history.ok("txn").area("b").writing(true).count(),
                applied.area("b").count());
        claim(
                "# reads of # counter with # additions",
                reads.area("n").count(),
                applied.area("n").elements("/value/ops").texts("/1").stream()
                        .map(key -> key.substring(0, 3))
                        .distinct()
                        .count(),
                applied.area("n").count());
        claim("# transactions, strict-serializable", txns.type("ok").area("e").count());
        claim(
                "# reads of # groups of keys",
                reads.area("f").f("txn").count(),
                atMost(txns.area("f").elements("/value/ops").distinct("/1")));
        claim(
                "# elements added, none lost, stale or duplicated in # reads",
                history.ok("add").distinct("/value/key"),
                history.ok("members|final-read").area("s").count());
        claim(
                "# responses and # refusals",
                history.ok("api-.*").count(),
                atMost(history.f("api-.*").type("fail").count()));
        long events = history.f("watch-response").elements("/value/events").count();
        claim("# events on # streams; all # that", events, history.f("watch").distinct("/value/watch"), atMost(events));
        long leases = history.ok("lease-grant").distinct("/value/lease");
        claim(
                "# leases, present in all # reads that a renewal covered; # were seen to expire; # key remained",
                leases,
                atMost(history.ok("range|lease-time-to-live|lock-try").count()),
                atMost(leases),
                history.ok("final-read")
                        .elements("/value/kvs")
                        .where("/lease", "[1-9].*")
                        .distinct("/key"));
        long guarded = history.ok("guarded-write").count();
        claim(
                "# holdings, no two at a time, and # fenced writes.*? of # writes without a fence # overlapped",
                history.ok("lock-try")
                        .where(line -> line.at("/value/key").equals(line.at("/value/owner/key")))
                        .distinct("/value/create"),
                atMost(guarded),
                atMost(guarded),
                atMost(guarded));
        claim(
                "# holders, one at a time, as # reads",
                history.ok("election-campaign").count(),
                history.ok("election-(leader|observe)").count());
        claim(
                "# sessions over several members; # reads",
                atMost(history.operations().area("c").distinct("/process")),
                atMost(history.ok("read|read-at").area("c").count()));
    }

    private void faults() {
        long injected = history.f("fault-inject").count();
        long effective =
                history.f("fault-healed").where("/value/effective", "true").count();
        long never = history.f("fault-missed").count();
        claim("held under # faults", injected);
        claim("# optional faults were never injected", never);
        claim("# faults, each with evidence; # optional missed", effective, never);
        claim("Faults with effect # of # each with evidence; # never injected", effective, injected, never);
        long leaders = history.f("leader").count();
        claim("with # faults and # elected leaders marked", injected, leaders);
        claim("Leader changes seen: #", leaders - 1);
        // The tables and the plot number the faults.
        claim("(?<![\\d.])# +(?:partition|kill|pause)\\b", atMost(injected + never));
        claim("(?:Time without a leader|Outage of writes|Outage of the other nodes) #", atMost(injected));
        claim("Outage of a node after the heal #", injected);
        long[] answers = history.operations().type("ok").lines().stream()
                .mapToLong(PageCountsTest::time)
                .toArray();
        long outages = Stream.iterate(1, i -> i < answers.length, i -> i + 1)
                .filter(i -> answers[i] - answers[i - 1] >= SECOND
                        && history.operations().type("invoke").lines().stream()
                                .anyMatch(sent -> time(sent) > answers[i - 1] && time(sent) < answers[i] - SECOND / 2))
                .count();
        claim("Outage of all requests #", outages);
        claim("# windows", outages);
        long load = history.operations().type("ok").count();
        claim(
                "# answered operations of the load \\(# during the faults, # after the last one\\)",
                atMost(load),
                atMost(history.operations().type("ok").where(this::isUnderFault).count()),
                atMost(history.operations()
                        .type("ok")
                        .where(line -> notes("fault-healed").stream().allMatch(healed -> time(healed) < time(line)))
                        .count()));
        claim(
                "At most # of # nodes was under faults at a time, and #% of the load",
                1L,
                history.f("run").elements("/value/nodes").count(),
                atMost(100
                        * history.operations()
                                .type("invoke")
                                .where(this::isUnderFault)
                                .count()
                        / load));
    }

    private boolean isUnderFault(JsonNode line) {
        return notes("fault-inject").stream()
                        .filter(note -> time(note) <= time(line))
                        .count()
                > notes("fault-healed").stream()
                        .filter(note -> time(note) < time(line))
                        .count();
    }

    private void operations() {
        RawHistory all = history.operations();
        long sent = all.type("invoke").count();
        long ok = all.type("ok").count();
        long fail = all.type("fail").count();
        long info = sent - ok - fail;
        claim("Operations: # \\(# ok, # fail, # info\\)", sent, ok, fail, info);
        claim(
                "Operations # #.\\d\\W% ok, #.\\d\\W% fail, #.\\d\\W% info",
                sent, 100 * ok / sent, 100 * fail / sent, 100 * info / sent);
        for (String f : new TreeSet<>(all.texts("/f"))) {
            claim(
                    "(?m)^" + f + " # # # ",
                    all.f(f).type("invoke").count(),
                    all.f(f).type("fail").count(),
                    all.f(f).type("info").count());
        }
        for (String error : new TreeSet<>(all.where("/error", ".+").texts("/error"))) {
            claim(
                    "(?m)(?:^|, |errors: )" + error + " #(?=,| |$)",
                    all.where("/error", error).count());
        }
    }

    /** The verdicts are no part of the history, so the lines of the console are counted. */
    private void totals(String console, String page) {
        long held = console.lines().filter(line -> line.startsWith("  VALID ")).count();
        long injected = history.f("fault-inject").count();
        claim(
                "# checks held over # operations and # faults",
                held,
                history.operations().type("invoke").count(),
                injected);
        claim("Checks held # of # # broken, # undecided", held, held, 0L, 0L);
        claim(
                "Of # checks, the verifier proved #; # demonstrated the guarantee without the verifier; # measured the run; # found no anomaly",
                Stream.concat(
                                Stream.of(held),
                                Stream.of("proved", "demonstrated", "measured", "no anomaly found")
                                        .map(basis -> console.lines()
                                                .filter(line -> line.contains("  " + basis + ": "))
                                                .count()))
                        .toArray());
        // Each message to a watcher is a response, and so are some failures. The end of a watch is none.
        long responses = history.f("watch-response").count()
                + history.operations().type("ok").count();
        long failures = history.operations().type("fail").count();
        LongPredicate most = replayed -> replayed > 0.8 * responses && replayed <= responses + failures;
        claim("The verifier has replayed # of # responses in one order", most, (LongPredicate)
                all -> all >= responses && all <= responses + failures);
        claim(
                "# of # responses replayed; not covered: # [a-z-]+, # [a-z-]+, # [a-z-]+, # others",
                most,
                (LongPredicate) all -> all >= responses && all <= responses + failures,
                atMost(responses / 5),
                atMost(responses / 5),
                atMost(responses / 5),
                atMost(responses / 5));
        claim("tests=\"#\" errors=\"#\" skipped=\"#\" failures=\"#\"", held + injected, 0L, 0L, 0L);
        long bars = Pattern.compile("class=\"fault-bar").matcher(page).results().count();
        if (bars != injected) problems.add("the plot has " + bars + " faults");
    }

    /** @param expected for each {@code #} in the pattern, the count or what it must satisfy */
    private void claim(String pattern, Object... expected) {
        claims.put(
                Pattern.compile(pattern.replace("#", "(\\d+)")),
                Stream.of(expected)
                        .map(each -> each instanceof LongPredicate test ? test : (LongPredicate) each::equals)
                        .toList());
    }

    private static LongPredicate atMost(long bound) {
        return count -> count > 0 && count <= bound;
    }

    /** Returns the text without the places where it makes the claim. */
    private String verified(Pattern claim, List<LongPredicate> expected, String text) {
        List<MatchResult> places = claim.matcher(text).results().toList();
        if (places.isEmpty()) problems.add("no report says: " + claim);
        for (MatchResult place : places) {
            for (int i = 0; i < expected.size(); i++) {
                if (!expected.get(i).test(Long.parseLong(place.group(i + 1)))) {
                    problems.add("the history does not have the " + place.group(i + 1) + " in: " + place.group());
                }
            }
        }
        return claim.matcher(text)
                .replaceAll(place -> Matcher.quoteReplacement(place.group().replaceAll("\\d", "")));
    }

    /** Evidence and the texts of errors are quoted from the history. */
    private String withoutQuotations(String text) {
        List<String> quoted = new ArrayList<>();
        for (String field : List.of("detail", "errorText", "reason")) {
            history.lines().stream()
                    .flatMap(line -> line.findValuesAsText(field).stream())
                    .distinct()
                    .forEach(quoted::add);
        }
        return quoted.stream()
                .filter(each -> !each.isEmpty())
                .sorted(Comparator.comparing(String::length).reversed())
                .reduce(text, (rest, each) -> rest.replace(each, ""));
    }

    private static String markdown(String summary) {
        return summary.replaceAll("(?m)^- (?!Operations).*$", "")
                .replaceAll("\\\\", "")
                .replace("**", "")
                .replace(" | ", " ");
    }

    private static String junit(String xml) {
        return xml.replaceAll("(?s)<\\?xml.*?>|<properties>.*</properties>| time=\"[\\d.]+\"", "")
                .replaceAll("\\n?<system-out>", " ");
    }

    /** Returns a line for each block. Of the plots, only the titles remain. */
    private static String html(String page) {
        return page.replaceAll(
                        "(?s)<head>.*?</head>|<details class=\"settings\">.*?</details>|<text .*?</text>"
                                + "|<section id=\"(coverage|glossary)\".*?</section>|<p class=\"figures\">.*?</p>"
                                + "|<dl class=\"commands\">.*?</dl>",
                        "")
                .replace("\n", "")
                .replaceAll("<(tr|div class=\"tile\"|details|title|section|h\\d)[^>]*>", "\n")
                .replaceAll("<[^>]+>", " ")
                .replaceAll("&#39;|&apos;", "'")
                .replaceAll("[ \u00a0\u202f]+", " ")
                .replace("\n ", "\n");
    }

    private List<JsonNode> notes(String f) {
        return notes.computeIfAbsent(f, absent -> history.f(f).lines());
    }

    private static long time(JsonNode line) {
        return line.path("time").asLong();
    }
}
