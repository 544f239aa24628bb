package io.minos.checker.rule.ledger;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.bank.BankCheck;
import io.minos.checker.rule.counter.CounterCheck;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Writes a history of counters or accounts, with an event in each millisecond. */
final class LedgerHistory {
    private static final Duration SETTLE = Duration.ofMillis(200);

    private final List<Event> events = new ArrayList<>();
    private long nanos;
    private int faults;

    /** @param level of reads, or else of isolation */
    LedgerHistory(String level, boolean durable) {
        boolean ofReads = List.of("linearizable", "sequential", "read-your-writes", "eventual")
                .contains(level);
        Guarantees.Reads reads = ofReads ? Guarantees.Reads.named(level) : Guarantees.Reads.LINEARIZABLE;
        ObjectNode run = JsonNodeFactory.instance.objectNode();
        new Guarantees(
                        reads,
                        ofReads ? reads.defaultIsolation() : ConsistencyModel.named(level),
                        durable,
                        Guarantees.Coverage.ALL,
                        SETTLE,
                        true)
                .writeTo(run);
        events.add(new Event(0, 0, Event.RUNNER, null, Event.Type.INFO, F.RUN, run, null, null));
    }

    void event(int process, Event.Type type, ObjectAction action) {
        nanos += 1_000_000;
        events.add(
                new Event(events.size(), nanos, Integer.toString(process), null, type, action.f(), action, null, null));
    }

    /** Adds a fault that is healed at once. */
    void fault() {
        ObjectNode fault =
                JsonNodeFactory.instance.objectNode().put("id", ++faults).put("kind", "kill");
        fault.putArray("target").add("n1");
        for (String f : List.of(F.FAULT_INJECT, F.FAULT_HEAL, F.FAULT_HEALED)) {
            nanos += 1_000_000;
            events.add(new Event(events.size(), nanos, Event.NEMESIS, null, Event.Type.INFO, f, fault, null, null));
        }
    }

    void settle() {
        nanos += 2 * SETTLE.toNanos();
    }

    static ObjectAction.Balances balances(List<String> accounts, long... sums) {
        return new ObjectAction.Balances(
                accounts,
                IntStream.range(0, sums.length)
                        .mapToObj(i -> new ObjectAction.Balance(accounts.get(i), sums[i]))
                        .toList());
    }

    /**
     * Adds operations that follow each other: {@code 0 add c 3}, {@code 0 read c 3}, {@code 0 open xy 4},
     * {@code 0 move xy 3}, {@code 0 refused xy 3}, {@code 0 sees xy 1 7}, {@code fault} and {@code settle}. Each letter
     * is an account, and a question mark after a write makes it indeterminate.
     */
    LedgerHistory with(String line) {
        for (String step : line.split(" *; *", -1)) {
            if (step.equals("fault")) fault();
            else if (step.equals("settle")) settle();
            else perform(List.of(step.replace("?", "").split(" ", -1)), step.endsWith("?"));
        }
        return this;
    }

    private void perform(List<String> words, boolean indeterminate) {
        String key = words.get(2);
        List<String> accounts = key.chars().mapToObj(Character::toString).toList();
        long[] numbers = words.stream().skip(3).mapToLong(Long::parseLong).toArray();
        ObjectAction request = switch (words.get(1)) {
            case "add" -> new ObjectAction.CounterAdd(key, numbers[0]);
            case "read" -> new ObjectAction.CounterRead(key);
            case "open" -> new ObjectAction.OpenAccounts(accounts, numbers[0]);
            case "sees" -> new ObjectAction.Balances(accounts);
            default -> new ObjectAction.Transfer(accounts.get(0), accounts.get(1), numbers[0]);
        };
        ObjectAction response = switch (words.get(1)) {
            case "add", "open" -> request;
            case "read" -> new ObjectAction.CounterRead(key, numbers[0]);
            case "sees" -> balances(accounts, numbers);
            default ->
                new ObjectAction.Transfer(
                        accounts.get(0),
                        accounts.get(1),
                        numbers[0],
                        words.get(1).equals("move"));
        };
        int process = Integer.parseInt(words.get(0));
        event(process, Event.Type.INVOKE, request);
        event(process, indeterminate ? Event.Type.INFO : Event.Type.OK, indeterminate ? request : response);
    }

    History history() {
        return History.of(events);
    }

    CheckResult checked() {
        return checked(Budget.unlimited());
    }

    CheckResult checked(Budget budget) {
        History history = history();
        return (new BankCheck().concerns(history) ? new BankCheck() : new CounterCheck()).check(history, budget);
    }
}
