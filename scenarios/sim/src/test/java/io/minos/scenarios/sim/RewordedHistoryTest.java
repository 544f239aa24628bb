package io.minos.scenarios.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.Value;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.ExitFacts;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.judge.Judge;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultJournal;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** No verdict rests on a sentence of a history, or on the name of a kind of fault. */
class RewordedHistoryTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Judge JUDGE = new Judge(Runnable::run, Duration.ofMinutes(1));

    /** A label and a sentence for all evidence and notes. All but the first meant something to earlier versions. */
    private static final List<List<String>> WORDINGS = List.of(
            List.of("seen", "It is put in other words."),
            List.of("heal-failed", "unexpected, exit status 139"),
            List.of("not-injected", "wanted, exit status 0"),
            List.of("damage-stays", "n1: a network namespace, 10.0.0.1"),
            List.of("heal-unconfirmed", "It may show."),
            List.of("system-call", "n1: fsync failed with EIO (call 1)"),
            List.of("backup-differs", "It differs."));

    static Stream<Arguments> runs() {
        FaultSpec eio = spec(FaultKind.IO_POINT).with("action", "eio");
        FaultSpec stays = spec(FaultKind.BIT_FLIP).with("stays", "true");
        FaultSpec command = new FaultSpec(
                FaultKind.COMMAND,
                new Target.Leader(),
                Map.of("inject", "true", "heal", "false", "evidence", "true"),
                new Trigger.After(Duration.ZERO),
                Duration.ofSeconds(1));
        Evidence failedCall = Evidence.proof("system-call", "n1: fsync on wal failed with EIO (call 1 of fsync)")
                .stating(EvidenceFacts.of(EvidenceKind.SYSTEM_CALL, "n1", FaultTrait.FAILS_DISK));
        Evidence damage = Evidence.note("damage-stays", "n1 stays a member, with its damaged files")
                .stating(EvidenceFacts.of(EvidenceKind.DAMAGE_STAYS, "n1"));
        Evidence failedHeal = Evidence.note("heal-failed", "heal: the command ended with exit status 1")
                .stating(EvidenceFacts.healFailed("the command ended with exit status 1"));
        Evidence unconfirmed = Evidence.note("heal-unconfirmed", "the fault still shows")
                .stating(EvidenceFacts.of(EvidenceKind.HEAL_UNCONFIRMED));
        Evidence restored = Evidence.proof("restored", "the backup of n1 has 3 keys")
                .stating(EvidenceFacts.of(EvidenceKind.BACKUP_RESTORED));
        return Stream.of(
                row("a segmentation fault", "node-logs", Verdict.INVALID, run -> run.exit(false, 139)),
                row("an exit without a cause", "node-logs", Verdict.INVALID, run -> run.exit(false, 1)),
                row(
                        "a crash at a failed call",
                        "node-logs",
                        Verdict.VALID,
                        run -> run.inject(eio).crash("input/output error").heal(failedCall)),
                row(
                        "a late crash on lasting damage",
                        "node-logs",
                        Verdict.VALID,
                        run -> run.inject(stays).heal(damage).pass(60).crash("crc mismatch")),
                row(
                        "a crash by another machine's clock",
                        "node-logs",
                        Verdict.UNKNOWN,
                        run -> run.hosts(true)
                                .inject(spec(FaultKind.DISK_FULL))
                                .log("no space left on device")
                                .heal()
                                .pass(60)
                                .exit(true, 137)),
                row(
                        "a crash in a network namespace",
                        "node-logs",
                        Verdict.VALID,
                        run -> run.hosts(false)
                                .inject(spec(FaultKind.DISK_FULL))
                                .log("no space left on device")
                                .heal()),
                row(
                        "a crash loop",
                        "recovery",
                        Verdict.INVALID,
                        run -> run.write(false)
                                .exit(false, 1)
                                .pass(10)
                                .exit(false, 1)
                                .pass(10)
                                .exit(false, 1)
                                .write(false)),
                row(
                        "an outage after a failed heal",
                        "recovery",
                        Verdict.UNKNOWN,
                        run -> run.inject(command).heal(failedHeal).outage()),
                row(
                        "an outage after an unconfirmed heal",
                        "recovery",
                        Verdict.UNKNOWN,
                        run -> run.inject(command).heal(unconfirmed).outage()),
                row(
                        "an outage before a fault that never came",
                        "recovery",
                        Verdict.INVALID,
                        run -> run.outage().journal.missed(spec(FaultKind.KILL))),
                row(
                        "a backup",
                        "backup",
                        Verdict.VALID,
                        run -> run.inject(spec(FaultKind.RESTORE)).heal(restored)),
                row("a loss outside the guarantees", "linearizable-register", Verdict.VALID, run -> {
                    Guarantees.UNSTATED.without("power-cut").writeTo(run.header);
                    run.inject(spec(FaultKind.IO_POINT).with("action", "power-cut"))
                            .exit(true, 137)
                            .heal(Evidence.proof("process", "n1 has ended"))
                            .readNothing();
                }));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("runs")
    void no_wording_changes_a_verdict(String name, String check, Verdict expected, Script run) {
        Judgement judgement = run.judge(run.events);

        assertThat(judgement.checks())
                .filteredOn(result -> result.check().equals(check))
                .singleElement()
                .satisfies(result ->
                        assertThat(result.verdict()).as(result.reason()).isEqualTo(expected));
        for (List<String> wording : WORDINGS) {
            assertThat(verdicts(run.judge(reworded(run.events, wording))))
                    .as("%s", wording)
                    .isEqualTo(verdicts(judgement));
        }
    }

    /** This shows that each run above depends on what its sentences used to say. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("runs")
    void a_history_without_typed_fields_is_judged_by_its_wording(String name, String check, Verdict any, Script run) {
        List<Event> older = edited(run.events, value -> {
            value.remove(List.of("traits", "amountsTo", "requested", "status", "signal", RunHeader.REMOTE));
            value.path("evidence")
                    .forEach(one -> ((ObjectNode) one).remove(List.of("kind", "node", "traits", "error")));
        });
        List<String> typed = verdicts(run.judge(run.events));

        assertThat(verdicts(run.judge(older))).isEqualTo(typed);
        assertThat(WORDINGS)
                .anyMatch(wording ->
                        !verdicts(run.judge(reworded(older, wording))).equals(typed));
    }

    @Test
    void no_wording_changes_the_verdict_or_the_exits_of_a_simulation() {
        List<Event> events =
                SimulatedRun.play(SimulatedScenarioFile.parse("test", """
                name: reworded
                duration: 4s
                workloads: [{kind: register}]
                faults:
                  - {kind: power-cut, target: leader, at: 1s, for: 500ms}
                  - {kind: partition, target: leader, at: 2s, for: 500ms}
                """), 1).history();
        List<String> expected = verdicts(JUDGE.judgeRun(History.of(events), CheckContext.ofSimulation(0)));
        List<NodeExit> exits = EventIndex.of(History.of(events)).exits();

        assertThat(exits).isNotEmpty();
        for (List<String> wording : WORDINGS) {
            History history = History.of(reworded(events, wording));
            assertThat(verdicts(JUDGE.judgeRun(history, CheckContext.ofSimulation(0))))
                    .isEqualTo(expected);
            assertThat(EventIndex.of(history).exits()).isEqualTo(exits);
        }
    }

    @Test
    void a_kind_that_the_checker_does_not_know_excuses_a_crash_by_its_traits() {
        Script run = new Script()
                .inject(spec(FaultKind.DISK_FULL))
                .crash("no space left on device")
                .heal();
        List<Event> renamed = edited(run.events, value -> {
            if (value.has("traits")) value.put("kind", "no-inodes");
        });

        assertThat(excuses(run.judge(renamed)))
                .containsExactly(List.of(Map.of(
                        "subject",
                        "crash",
                        "node",
                        "n1",
                        "what",
                        run.log.get(1),
                        "nanos",
                        4 * SECOND,
                        "fault",
                        "f1",
                        "fromNanos",
                        3 * SECOND,
                        "toNanos",
                        11 * SECOND,
                        "because",
                        "it could not write to its full disk")));
    }

    @Test
    void an_excused_violation_is_recorded_with_its_fault_and_its_period() {
        Script run = new Script();
        Guarantees.UNSTATED.without("power-cut").writeTo(run.header);
        run.inject(spec(FaultKind.POWER_CUT)).heal().readNothing().readFirstWrite();

        assertThat(excuses(run.judge(run.events)))
                .isNotEmpty()
                .allSatisfy(ofCheck -> assertThat((List<?>) ofCheck)
                        .singleElement()
                        .usingRecursiveComparison()
                        .ignoringFields("what")
                        .isEqualTo(Map.of(
                                "subject",
                                "violation",
                                "what",
                                "",
                                "nanos",
                                9 * SECOND,
                                "fault",
                                "f1",
                                "fromNanos",
                                3 * SECOND,
                                "toNanos",
                                15 * SECOND,
                                "because",
                                "the guarantees do not cover the fault")));
    }

    private static List<Object> excuses(Judgement judgement) {
        return judgement.checks().stream()
                .flatMap(check -> Stream.ofNullable(check.facts().get(Excuse.FACT)))
                .toList();
    }

    private static Arguments row(String name, String check, Verdict expected, Consumer<Script> story) {
        var run = new Script();
        story.accept(run);
        return arguments(name, check, expected, run);
    }

    private static FaultSpec spec(FaultKind kind) {
        return FaultSpec.of(kind, new Target.Leader());
    }

    private static List<String> verdicts(Judgement judgement) {
        return Stream.of(
                        Stream.of(judgement.verdict() + ", exit code " + judgement.exitCode()),
                        judgement.checks().stream()
                                .map(check -> check.check() + " " + check.verdict() + " " + check.anomalyCount() + " "
                                        + check.facts().containsKey(Excuse.FACT)),
                        judgement.skipped().stream().map(skipped -> skipped.check() + " skipped"),
                        judgement.faults().stream()
                                .map(fault -> fault.id() + " " + fault.effective() + " " + fault.missed() + " "
                                        + fault.healedNanos()))
                .flatMap(lines -> lines)
                .toList();
    }

    /** Replaces each label of evidence, and every text of more than one word in the notes and the header. */
    private static List<Event> reworded(List<Event> events, List<String> wording) {
        return edited(events, value -> reword(value, wording));
    }

    private static void reword(JsonNode value, List<String> wording) {
        value.forEach(inner -> reword(inner, wording));
        for (Map.Entry<String, JsonNode> field : value.properties()) {
            if (field.getKey().equals("what")) {
                field.setValue(JsonNodeFactory.instance.textNode(wording.get(0)));
            } else if (field.getKey().equals("detail")
                    || field.getValue().asText().contains(" ")) {
                field.setValue(JsonNodeFactory.instance.textNode(wording.get(1)));
            }
        }
    }

    private static List<Event> edited(List<Event> events, Consumer<ObjectNode> edit) {
        return events.stream()
                .map(event -> {
                    boolean isNote = event.process().equals(Event.NEMESIS)
                            || event.process().equals(Event.RUNNER);
                    if (!isNote || !(event.value() instanceof ObjectNode value)) return event;
                    ObjectNode copy = value.deepCopy();
                    edit.accept(copy);
                    return new Event(
                            event.index(),
                            event.timeNanos(),
                            event.process(),
                            event.node(),
                            event.type(),
                            event.f(),
                            copy,
                            null,
                            null);
                })
                .toList();
    }

    /** A run of one node with an event each second, which the nemesis's journal and the runner's writers record. */
    static final class Script implements Recorder {
        private static final Instant STARTED = Instant.parse("2026-01-01T10:00:00Z");

        final List<Event> events = new ArrayList<>();
        final List<String> log = new ArrayList<>();
        final FaultJournal journal = new FaultJournal(this);
        final ObjectNode header = object().put("target", "etcd").put("started", STARTED.toString());
        private long seconds;

        Script() {
            header.putArray("nodes").add("n1");
            log.add("{\"level\":\"info\",\"ts\":\"" + STARTED + "\",\"msg\":\"ready\"}");
            record(Event.RUNNER, null, Event.Type.INFO, F.RUN, header, null, null);
            write(true);
        }

        private static ObjectNode object() {
            return JsonNodeFactory.instance.objectNode();
        }

        @Override
        public Event record(
                String process,
                @Nullable String node,
                Event.Type type,
                String f,
                @Nullable Value value,
                @Nullable String error,
                Event.@Nullable Facts facts) {
            var event = new Event(events.size(), seconds++ * SECOND, process, node, type, f, value, error, facts);
            events.add(event);
            return event;
        }

        Script pass(long more) {
            seconds += more;
            return this;
        }

        Script hosts(boolean remote) {
            header.put(RunHeader.REMOTE, String.valueOf(remote))
                    .put("hosts", remote ? "n1: ssh a, 10.0.0.1" : "n1: a network namespace, 198.18.0.1");
            return this;
        }

        Script inject(FaultSpec spec) {
            journal.injecting("f1", spec, List.of("n1"));
            return this;
        }

        Script heal(Evidence... seen) {
            journal.healing("f1");
            journal.healed("f1", List.of(seen), true);
            return this;
        }

        Script exit(boolean requested, int status) {
            record(
                    Event.RUNNER,
                    null,
                    Event.Type.INFO,
                    F.NODE_STATE,
                    ExitFacts.of(requested, status).writeTo(object().put("node", "n1")),
                    null,
                    null);
            return this;
        }

        Script log(String error) {
            log.add("{\"level\":\"fatal\",\"ts\":\"" + STARTED.plusSeconds(seconds) + "\",\"error\":\"" + error
                    + "\"}");
            return this;
        }

        Script crash(String error) {
            return log(error).exit(false, 1);
        }

        Script write(boolean succeeds) {
            ObjectNode value = object().put("key", "r/1").put("value", "v" + events.size());
            record("0", "n1", Event.Type.INVOKE, F.WRITE, value, null, null);
            record(
                    "0",
                    "n1",
                    succeeds ? Event.Type.OK : Event.Type.FAIL,
                    F.WRITE,
                    value,
                    succeeds ? null : "connection-refused",
                    null);
            return this;
        }

        Script readFirstWrite() {
            record("0", "n1", Event.Type.INVOKE, F.READ, object().put("key", "r/1"), null, null);
            record(
                    "0",
                    "n1",
                    Event.Type.OK,
                    F.READ,
                    object().put("key", "r/1")
                            .<ObjectNode>set("kv", events.get(1).value()),
                    null,
                    null);
            return this;
        }

        Script readNothing() {
            record("0", "n1", Event.Type.INVOKE, F.READ, object().put("key", "r/1"), null, null);
            record("0", "n1", Event.Type.OK, F.READ, object().put("key", "r/1").putNull("kv"), null, null);
            return this;
        }

        Script outage() {
            return write(false).pass(70).write(false);
        }

        Judgement judge(List<Event> history) {
            return JUDGE.judgeRun(History.of(history), CheckContext.withLogs(Map.of("n1", log::stream)));
        }
    }
}
