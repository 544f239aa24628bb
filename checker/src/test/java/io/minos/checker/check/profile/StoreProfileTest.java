package io.minos.checker.check.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Check;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.measure.logs.RaftLog;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreProfileTest {
    private static final String FACTS = "facts started=2026-01-01T00:00:00Z target=mine targetVersion=1.10 nodes=n1,n2";
    private static final String GIVES_UP = "2026-01-01 00:00:01 giving up: no journal";
    private static final String CRASH = "logs:\n  crashes: [{kind: fatal, message: 'giving up'}]\n";
    private static final String BUG = "knownBugs: [{name: issue 12, what: it gives up, symptoms: [node-logs/fatal], ";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"REDIS, START, true", "VALKEY, START, true", "VALKEY, END, false"})
    void redis_and_valkey_begin_a_crash_report_with_their_own_name(String store, String part, boolean begins) {
        LogFormat logs = StoreProfile.bundled("redis").orElseThrow().logs();

        assertThat(logs.is(LineKind.CRASH_REPORT, "=== " + store + " BUG REPORT " + part))
                .isEqualTo(begins);
    }

    @Test
    void a_profile_adds_a_crash_that_only_a_fault_with_its_trait_excuses() throws IOException {
        String excusing = CRASH + "  excused: [{message: no journal, under: [erases-files], why: it needs one}]";
        assertThat(judged("{}", "", GIVES_UP).verdict()).isEqualTo(Verdict.VALID);
        assertThat(judged(excusing, "| fault f1 kill n1", GIVES_UP).verdict()).isEqualTo(Verdict.INVALID);
        Judgement excused = judged(excusing, "| fault f1 wipe n1", GIVES_UP);
        assertThat(excused.checks().get(0).verdict()).isEqualTo(Verdict.VALID);
        assertThat(excused.checks().get(0).reason()).contains("because it needs one");
        assertThat(excused.run()).doesNotContainKey(StoreProfile.FIELD);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            words: journal;               true
            words: ledger;                false
            versions: [1.9 to 1.10];      true
            versions: [1.9 until 1.10];   false
            after: cut;                   true
            after: skewed;                false
            after: compacted;             true
            after: compacted-twice;       false
            after: alone;                 false
            """)
    void a_known_bug_is_named_only_with_its_versions_words_and_circumstance(String field, boolean named)
            throws IOException {
        String profile = CRASH + BUG + field + "}]\n" + """
                circumstances:
                  cut: {faults: [cuts-links]}
                  skewed: {faults: [skews-clock]}
                  compacted: {logged: compacted, following: started}
                  compacted-twice: {logged: started, following: compacted}
                  alone: {logged: compacted, nodes: one}
                """;
        Anomaly crash = judged(
                        profile,
                        "| fault f1 partition n1",
                        "2026-01-01 00:00:00 started",
                        "2026-01-01 00:00:00 compacted",
                        GIVES_UP)
                .checks()
                .get(0)
                .anomalies()
                .get(0);
        assertThat(crash.looksLike() != null).isEqualTo(named);
    }

    @Test
    void a_history_without_a_copy_is_read_by_the_rules_of_the_older_stores() throws IOException {
        History older = Notation.history(FACTS + " | 0 w x 1");
        String panic = "2026-01-01 00:00:01 UTC [7] PANIC:  could not fsync";
        assertThat(judged(older, new NodeLogs(log(panic)), panic).verdict()).isEqualTo(Verdict.INVALID);
        assertThat(judged("{}", "", panic).verdict()).isEqualTo(Verdict.VALID);
        assertThat(judged("logs: {from: [kine/postgres]}", "", panic).verdict()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_profile_describes_timestamps_and_elections() throws IOException {
        History history = history("""
                logs:
                  timestamp: {pattern: '^<(?<time>.+?)>', format: 'dd.MM.yyyy HH-mm-ss.SSS'}
                  elected: ['I lead epoch (?<term>\\w+)']
                """, "");
        assertThat(LogClock.of(history, "n1").nanos("<01.01.2026 00-00-02.500> up"))
                .hasValue(2_500_000_000L);
        Supplier<Stream<String>> leads = () -> Stream.of("I lead epoch none", "I lead epoch 3");
        assertThat(judged(history, new RaftLog(Map.of("n1", leads, "n2", leads)))
                        .reason())
                .contains("In term 3 n1 and n2");
    }

    @Test
    void a_pattern_that_backtracks_without_end_makes_its_check_unknown() throws IOException {
        String slow = "'(.*a){20}(?<term>\\d)'";
        String line = "a".repeat(80);
        History history =
                history("logs: {crashes: [{kind: fatal, message: " + slow + "}], elected: [" + slow + "]}", "");
        for (Check check : List.of(new NodeLogs(log(line)), new RaftLog(log(line)))) {
            Judgement judgement = judged(history, check, line);
            assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
            assertThat(judgement.reason()).contains("takes too long on a line; simplify it");
            assertThat(judgement.harnessFailures()).isEmpty();
        }
    }

    @Test
    void looking_for_plain_text_first_changes_no_search() {
        String[] parts = {
            "a",
            "b",
            "ab",
            "|",
            "(",
            ")",
            "(?:",
            "(?!",
            "(?i)",
            "?",
            "*",
            "+",
            "{0,2}",
            "[ab]",
            "[^a]",
            "[a|(]",
            "[",
            "]",
            ".",
            "\\.",
            "\\|",
            "\\b",
            "\\x61",
            "\\Qa|\\E",
            "^",
            "$",
            "\\p{Lower}",
            "A"
        };
        Random random = new Random(1);
        for (int i = 0; i < 30_000; i++) {
            String regex = random.ints(1 + random.nextInt(6), 0, parts.length)
                    .mapToObj(part -> parts[part])
                    .collect(Collectors.joining());
            String line = random.ints(random.nextInt(6), 0, 7)
                    .mapToObj(at -> "aabb.|]".substring(at, at + 1))
                    .collect(Collectors.joining());
            try {
                assertThat(new LogPattern(regex).isIn(line))
                        .as("%s in %s", regex, line)
                        .isEqualTo(Pattern.compile(regex).matcher(line).find());
            } catch (PatternSyntaxException notAnExpression) {
                continue;
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            logs: {crashs: []}                       # line 2: logs.crashs is not a field; there are from,
            store: a                                 # line 2, column 1: is not YAML: the field store is there twice
            logs: [a]                                # line 2: logs must be a mapping
            logs:                                    # line 2: logs has no value; give it one, or remove it
            wal: *x                                  # line 2, column 6: is not YAML: no &anchor of this name
            logs: {a: "\\d"}                         # line 2, column 13: is not YAML: a text in double quotes has an
            logs: {from: [mysql]}                    # line 2: logs.from[0] cannot be "mysql"
            logs: {elected: [leader]}                # line 2: logs.elected[0] lacks a group; add (?<term>…)
            logs: {noSpace: ['(']}                     # line 2: logs.noSpace[0] is not a regular expression
            logs: {noSpace: ['a|']}                    # line 2: logs.noSpace[0] matches an empty line
            logs: {excused: [{message: a}]}          # line 2: logs.excused[0].under is missing
            logs: {excused: [{under: []}]}           # line 2: logs.excused[0].under is empty; name a trait
            logs: {timestamp: {format: 'HH:mm'}}     # line 2: logs.timestamp.format must describe a date
            circumstances: {a: {faults: [kill]}}     # line 2: circumstances.a.faults[0] cannot be "kill"; allowed are
            circumstances: {a: {}}                   # line 2: circumstances.a must be a mapping with logged
            circumstances: {a: {crash: true, ongoing: true}} # line 2: circumstances.a.ongoing does not go with crash
            knownBugs: [{versions: [2 until 1]}]     # line 2: knownBugs[0].versions[0] must be "1.2 until 1.2.7"
            knownBugs: [{after: x}]                  # line 2: knownBugs[0].after cannot be "x"; allowed are
            knownBugs: [{corrupts: true}]            # line 2: knownBugs[0] needs after
            """)
    void a_mistake_is_one_line_with_the_file_the_place_and_the_remedy(String second, String message) {
        assertThatThrownBy(() -> read("store: mine\n" + second))
                .isInstanceOf(ProfileException.class)
                .hasMessageStartingWith(directory.resolve("my profile.yaml") + " " + message)
                .hasMessageNotContaining("\n");
    }

    @Test
    void a_profile_may_be_saved_in_utf_16_and_a_tab_is_refused_with_its_line() throws IOException {
        Path file = Files.writeString(directory.resolve("wide.yaml"), "wal: für", StandardCharsets.UTF_16);

        assertThat(StoreProfile.read(file.toUri().toURL()).copy().path("wal").asText())
                .isEqualTo("für");
        assertThatThrownBy(() -> read("logs:\n\tnoSpace: [a]"))
                .hasMessageContaining(" line 2, column 1: is not YAML: the line has a tab");
    }

    @Test
    void a_profile_has_limits_of_size() {
        assertThatThrownBy(() -> read("#".repeat(300_000))).hasMessageContaining("is larger than 256 KiB");
        assertThatThrownBy(() -> read("wal: " + "a".repeat(1_001))).hasMessageContaining("wal is longer than 1,000");
        assertThatThrownBy(() -> read("wal: " + "[".repeat(60) + "]".repeat(60)))
                .hasMessageContaining("is nested");
        assertThatThrownBy(() -> read("wal: &a " + "a".repeat(1_000) + "\naccepts: [" + "*a, ".repeat(300) + "]"))
                .hasMessageContaining("is larger than 256 KiB with its aliases");
    }

    @Test
    void a_profile_and_its_copy_accept_the_spellings_of_scenarios() throws IOException {
        StoreProfile profile = read("""
                Time: {start: &long 1m30s, catchUp: *long, electionTimeout: 0.5s}
                LOGS: {From: [redis], routineTraces: FALSE, NoSpace: [full]}
                """);

        for (StoreProfile each : List.of(profile, StoreProfile.ofCopy(profile.copy()))) {
            assertThat(each.time())
                    .isEqualTo(new StoreTimes(
                            Duration.ofSeconds(90),
                            Optional.of(Duration.ofMillis(500)),
                            "",
                            Optional.of(Duration.ofSeconds(90)),
                            Duration.ofSeconds(60)));
            assertThat(each.logs().routineTraces()).isFalse();
            assertThat(List.of("full", "MISCONF")).allMatch(line -> each.logs().is(LineKind.NO_SPACE, line));
        }
    }

    @Test
    void a_copy_may_have_the_fields_of_later_versions_but_no_damage() {
        ObjectNode copy = StoreProfile.bundled("etcd").orElseThrow().copy().put("gauges", "later");
        ((ObjectNode) copy.path("knownBugs").get(0)).put("severity", "later");
        assertThat(StoreProfile.ofCopy(copy).knownBugs("etcd")).isNotEmpty();
        assertThatThrownBy(() -> StoreProfile.ofCopy(copy.put("logs", "none")))
                .isInstanceOf(HarnessFailure.class)
                .hasMessageStartingWith("The profile in the history's first line: logs must be a mapping");
    }

    private StoreProfile read(String yaml) throws IOException {
        return StoreProfile.read(Files.writeString(directory.resolve("my profile.yaml"), yaml)
                .toUri()
                .toURL());
    }

    private History history(String profile, String words) throws IOException {
        List<Event> events =
                Notation.history(FACTS + " " + words + " | 0 w x 1").events();
        ObjectNode copy = read(profile).copy();
        events.stream()
                .filter(event -> event.f().equals(F.RUN))
                .forEach(run -> ((ObjectNode) Objects.requireNonNull(run.value())).set(StoreProfile.FIELD, copy));
        return History.of(events);
    }

    private Judgement judged(String profile, String words, String... lines) throws IOException {
        return judged(history(profile, words), new NodeLogs(log(lines)), lines);
    }

    private static Judgement judged(History history, Check check, String... lines) {
        return new Judge(Runnable::run, Duration.ofMinutes(1)).judge(history, List.of(check), log(lines), List.of());
    }

    private static Map<String, Supplier<Stream<String>>> log(String... lines) {
        return Map.of("n1", () -> Stream.of(lines));
    }
}
