package io.minos.checker.definitions;

import io.minos.checker.definitions.SmallHistory.SmallFault;
import io.minos.checker.definitions.SmallTxn.Step;
import io.minos.checker.definitions.SmallTxn.Verb;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes a small history as a user would hand it to Minos. A correct client first works on keys of its own, so that
 * the checks have the evidence that they demand.
 */
final class SmallHistoryText {
    /** The padding has the keys from this one on. */
    private static final int PADDING = 10;

    private record Line(int time, String text) {}

    private final SmallHistory history;
    private final SmallWorkload workload;
    private final List<SmallTxn> padding = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();

    private SmallHistoryText(SmallHistory history) {
        this.history = history;
        workload = history.workload();
        pad();
    }

    /** Returns an imported history in Jepsen's EDN, and any other in Minos's format. */
    static String of(SmallHistory history, String isolation) {
        SmallHistoryText text = new SmallHistoryText(history);
        return history.workload().isImported() ? text.edn() : text.jsonLines(isolation);
    }

    private void pad() {
        List<Integer> one = List.of(1);
        if (workload == SmallWorkload.BANK) {
            pad(
                    "open-accounts",
                    new Step(Verb.WRITE, PADDING, List.of(3)),
                    new Step(Verb.WRITE, PADDING + 1, List.of(3)));
        }
        for (int i = 0; i < (workload.passesWithOneWrite() ? 1 : 10); i++) {
            int key = PADDING + (workload == SmallWorkload.LONG_FORK ? i * 2 : 0);
            List<Integer> value = List.of(100 + i);
            switch (workload) {
                case REGISTER, SET -> {
                    pad(workload == SmallWorkload.SET ? "add" : "write", new Step(Verb.WRITE, key, one));
                    pad(workload.read(), new Step(Verb.READ, key, one));
                }
                case COUNTER -> {
                    pad("counter-add", new Step(Verb.ADD, PADDING, one));
                    pad("counter-read", new Step(Verb.READ, PADDING, List.of(i + 1)));
                }
                case BANK -> {
                    int from = PADDING + i % 2;
                    pad(
                            "transfer",
                            new Step(Verb.COVERS, from, one),
                            new Step(Verb.ADD, from, List.of(-1)),
                            new Step(Verb.ADD, from ^ 1, one));
                    pad(
                            "balances",
                            new Step(Verb.READ, PADDING, List.of(2 + i % 2)),
                            new Step(Verb.READ, PADDING + 1, List.of(4 - i % 2)));
                }
                default -> {
                    String f = workload.read();
                    pad(f, new Step(workload.hasLists() ? Verb.APPEND : Verb.WRITE, key, value));
                    pad(
                            f,
                            new Step(
                                    Verb.READ,
                                    key,
                                    workload.hasLists()
                                            ? IntStream.rangeClosed(100, 100 + i)
                                                    .boxed()
                                                    .toList()
                                            : value),
                            new Step(Verb.READ, key + 1, List.of()));
                }
            }
        }
    }

    private void pad(String f, Step... steps) {
        int start = 10 + 2 * padding.size();
        padding.add(new SmallTxn(80, f, SmallTxn.Ending.OK, start, start + 1, List.of(steps)));
    }

    private String edn() {
        for (SmallTxn txn :
                Stream.concat(padding.stream(), history.txns().stream()).toList()) {
            lines.add(new Line(txn.start(), edn(txn, "invoke")));
            lines.add(new Line(txn.end(), edn(txn, type(txn))));
        }
        lines.sort(Comparator.comparingInt(Line::time));
        return lines.stream().map(Line::text).collect(Collectors.joining());
    }

    private String edn(SmallTxn txn, String type) {
        return "{:process " + txn.process() + ", :type :" + type + ", :f :txn, :value "
                + list(txn.steps(), step -> {
                    String f = step.verb() == Verb.APPEND ? "append" : step.writes() ? "w" : "r";
                    String value = !step.writes() && !type.equals("ok")
                            ? "nil"
                            : !step.writes() && workload.hasLists()
                                    ? step.value().toString()
                                    : step.value().isEmpty()
                                            ? "nil"
                                            : step.value().get(0).toString();
                    return "[:" + f + " " + step.key() + " " + value + "]";
                })
                + "}\n";
    }

    private String jsonLines(String isolation) {
        boolean planned = history.txns().stream().anyMatch(txn -> txn.f().equals("final-read"));
        note(
                0,
                "runner",
                "run",
                "{'historyVersion':1,'promises':{'reads':'" + history.reads() + "','isolation':'"
                        + isolation + "','durable':" + history.durable() + ",'settleMillis':" + history.settle() + "}"
                        + ",'notJudged':['revision','serializable-reads','durability']"
                        + (planned
                                ? ",'nodes':['n1'],'workloadPrefixes':{'" + workload.prefix + "':'" + workload.kind
                                        + "'}"
                                : "")
                        + "}");
        note(1, "runner", "phase", "{'name':'load'}");
        padding.forEach(this::operation);
        history.txns().forEach(this::operation);
        history.txns().stream().filter(txn -> txn.f().equals("final-read")).forEach(this::readOwnState);
        for (int client = 60; !planned && client < 62; client++) {
            int start = SmallHistory.FINAL_PHASE + 10 * client;
            operation(new SmallTxn(
                    client,
                    workload.read(),
                    SmallTxn.Ending.OK,
                    start,
                    start + 1,
                    padding.get(padding.size() - 1).steps()));
        }
        for (int i = 0; i < history.faults().size(); i++) {
            SmallFault fault = history.faults().get(i);
            String id = "{'id':" + (i + 1);
            String evidence = ",'evidence':[{'what':'test','detail':'took effect'}]";
            note(fault.injected(), "nemesis", "fault-inject", id + ",'kind':'kill','target':['n1'],'parameters':{}}");
            note(fault.injected(), "nemesis", "fault-active", id + evidence + "}");
            note(fault.healed(), "nemesis", "fault-heal", id + "}");
            note(fault.healed(), "nemesis", "fault-healed", id + evidence + ",'effective':true}");
        }
        if (history.finalPhase()) {
            note(SmallHistory.FINAL_PHASE, "runner", "phase", "{'name':'final'}");
            note(2 * SmallHistory.FINAL_PHASE, "runner", "phase", "{'name':'done'}");
        }
        lines.sort(Comparator.comparingInt(Line::time));
        return IntStream.range(0, lines.size())
                .mapToObj(i -> "{'index':" + i + ",'time':" + lines.get(i).time() * 1_000_000L + ","
                        + lines.get(i).text() + "}\n")
                .collect(Collectors.joining())
                .replace('\'', '"');
    }

    private void operation(SmallTxn txn) {
        event(txn.start(), txn.process(), "invoke", txn.f(), value(txn, false));
        event(txn.end(), txn.process(), type(txn), txn.f(), value(txn, txn.ok()));
    }

    /** A serializable final read beside the other shows the node's own state. */
    private void readOwnState(SmallTxn read) {
        event(read.start(), 59, "invoke", read.f(), value(read, false).replace("false", "true"));
        event(read.end(), 59, "ok", read.f(), value(read, true).replace("false", "true"));
    }

    private String value(SmallTxn txn, boolean answered) {
        List<Step> steps = txn.steps();
        Step first = steps.get(0);
        Step last = steps.get(steps.size() - 1);
        String key = "'key':" + key(first.key());
        String succeeded = ",'succeeded':" + txn.writes();
        return switch (txn.f()) {
            case "read" -> key + (answered ? ",'kv':" + kv(first) : "");
            case "write", "add" ->
                key + ",'value':" + text(last) + (answered && !first.writes() ? ",'prev':" + kv(first) : "");
            case "delete" -> key + (answered && !first.writes() ? ",'deleted':" + (txn.writes() ? 1 : 0) : "");
            case "cas" ->
                txn.writes() || first.verb() == Verb.DIFFERS
                        ? key + ",'expect':" + text(first) + ",'value':" + (txn.writes() ? text(last) : "'refused'")
                                + (answered ? succeeded : "")
                        : key + ",'expect':'other','value':'refused'"
                                + (answered ? succeeded + ",'kv':" + kv(first) : "");
            case "members" -> "'prefix':'" + group(first.key()) + "'" + (answered ? kvs(steps) : "");
            case "final-read" ->
                "'prefix':'" + workload.prefix + "','serializable':false"
                        + (answered
                                ? kvs(Stream.concat(steps.stream(), finalPadding())
                                        .toList())
                                : "");
            case "txn" -> ops(steps, answered);
            case "guarded-txn" ->
                ops(steps, answered) + (answered ? succeeded : "") + ",'if':"
                        + list(
                                steps.stream().filter(step -> !step.writes()).toList(),
                                step -> "{'key':" + key(step.key()) + ",'value':" + text(step) + ",'mod':0}");
            case "list-txn" ->
                "'ops':"
                        + list(
                                steps,
                                step -> "{'key':" + key(step.key()) + ",'append':"
                                        + (step.writes() ? text(step) : "null") + "}")
                        + (!answered
                                ? ""
                                : ",'lists':"
                                        + list(
                                                steps.stream()
                                                        .filter(step -> !step.writes())
                                                        .toList(),
                                                step -> "{'elements':"
                                                        + list(step.value(), element -> "'" + element + "'") + "}"));
            case "counter-add" -> key + ",'delta':" + first.value().get(0);
            case "counter-read" -> key + (answered ? ",'value':" + first.value().get(0) : "");
            case "transfer" ->
                "'from':" + key(first.key()) + ",'to':"
                        + key(txn.writes() ? last.key() : first.key() == 0 ? 1 : 0) + ",'amount':"
                        + first.value().get(0)
                        + (answered ? succeeded : "");
            case "open-accounts" ->
                "'accounts':" + list(steps, step -> key(step.key())) + ",'balance':"
                        + first.value().get(0);
            case "balances" ->
                "'accounts':" + list(steps, step -> key(step.key()))
                        + (!answered
                                ? ""
                                : ",'balances':"
                                        + list(
                                                found(steps),
                                                step -> "{'account':" + key(step.key()) + ",'balance':"
                                                        + step.value().get(0) + "}"));
            default -> throw new AssertionError(txn.f());
        };
    }

    private String ops(List<Step> steps, boolean answered) {
        return "'ops':"
                + list(
                        steps,
                        step -> "['" + (!step.writes() ? "r" : step.value().isEmpty() ? "d" : "w") + "',"
                                + key(step.key()) + "," + (step.writes() || answered ? text(step) : "null") + "]");
    }

    /** Returns the last read of each key of the padding. */
    private Stream<Step> finalPadding() {
        return padding.stream()
                .flatMap(txn -> txn.steps().stream())
                .filter(step -> step.verb() == Verb.READ)
                .collect(Collectors.toMap(Step::key, step -> step, (earlier, later) -> later))
                .values()
                .stream();
    }

    private String kvs(List<Step> reads) {
        return ",'kvs':" + list(found(reads), this::kv) + ",'count':"
                + found(reads).size();
    }

    private List<Step> found(List<Step> reads) {
        return reads.stream()
                .filter(read -> !read.value().equals(workload.initial()))
                .sorted(Comparator.comparing(read -> key(read.key())))
                .toList();
    }

    private String kv(Step read) {
        return read.value().isEmpty() ? "null" : "{'key':" + key(read.key()) + ",'value':" + text(read) + "}";
    }

    private String group(int key) {
        return workload.prefix + (key < PADDING ? 0 : key / 2) + "/";
    }

    private String key(int key) {
        return "'" + group(key) + key + "'";
    }

    private static String text(Step step) {
        return step.value().isEmpty()
                ? "null"
                : step.value().stream().map(String::valueOf).collect(Collectors.joining(" ", "'", "'"));
    }

    private static <T> String list(List<T> all, Function<T, String> text) {
        return all.stream().map(text).collect(Collectors.joining(",", "[", "]"));
    }

    private static String type(SmallTxn txn) {
        return txn.ending().name().toLowerCase(Locale.ROOT);
    }

    private void event(int time, int process, String type, String f, String value) {
        lines.add(new Line(
                time,
                "'process':'" + process + "','node':'n1','type':'" + type + "','f':'" + f + "','value':{" + value
                        + "}"));
    }

    private void note(int time, String process, String f, String value) {
        lines.add(new Line(time, "'process':'" + process + "','type':'info','f':'" + f + "','value':" + value));
    }
}
