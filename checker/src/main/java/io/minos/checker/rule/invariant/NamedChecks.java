package io.minos.checker.rule.invariant;

import io.minos.checker.rule.bank.Bank;
import io.minos.checker.rule.counter.Counter;
import io.minos.checker.rule.counter.EventualCounter;
import io.minos.checker.rule.longfork.LongFork;
import java.util.List;
import java.util.Optional;

/** All promises of this kind that can be chosen by name. */
public final class NamedChecks {
    private static final String GROWS =
            "Every added element eventually appears in reads, exactly once, and no other element does.";
    private static final List<String> ADD_AND_READ = List.of("add n", "read → n");
    private static final List<String> ELEMENTS = List.of("add element", "read → [element …]");
    private static final List<NamedCheck> ALL = List.of(
            new NamedCheck(
                    "bank",
                    "accounts between which money moves",
                    "Transfers change no total, and overdraw no account.",
                    List.of("transfer {from, to, amount}", "read → {account balance, …} or [balance …]"),
                    (object, terms) -> new Bank(object, terms.total(), terms.overdrafts())),
            new NamedCheck(
                    "counter",
                    "a number that is added to; it is 0 at first",
                    "A read lies between the sum of the additions acknowledged before it and the sum of those invoked by its end.",
                    ADD_AND_READ,
                    (object, terms) -> new Counter(object)),
            new NamedCheck(
                    "pn-counter",
                    "an eventually consistent counter",
                    "The final reads see the sum of all that was added.",
                    ADD_AND_READ,
                    (object, terms) -> new EventualCounter(object)),
            new NamedCheck(
                    "set-full",
                    "an eventually consistent grow-only set",
                    GROWS,
                    ELEMENTS,
                    (object, terms) -> new GrowingSet(object, false)),
            new NamedCheck(
                    "g-set",
                    "the same in Maelstrom, where every process ends with a final read",
                    GROWS,
                    ELEMENTS,
                    (object, terms) -> new GrowingSet(object, true)),
            new NamedCheck(
                    "total-queue",
                    "a queue that is emptied in the end",
                    "Every enqueued value is dequeued, and no other value is.",
                    List.of("enqueue value", "dequeue → value", "drain → [value …]"),
                    (object, terms) -> new TotalQueue(object)),
            new NamedCheck(
                    "unique-ids",
                    "a generator of ids",
                    "Every id is unique.",
                    List.of("generate → id"),
                    (object, terms) -> new UniqueIds(object)),
            new NamedCheck(
                    "echo",
                    "an echo server",
                    "Every response repeats its request.",
                    List.of("echo value → value"),
                    (object, terms) -> new Echo(object)),
            new NamedCheck(
                    "long-fork",
                    "keys that are written once, and read in groups",
                    "All readers see the writes in one order.",
                    List.of("write [[w key value]]", "read [[r key nil] …] → [[r key value] …]"),
                    (object, terms) -> new LongFork(object)),
            new NamedCheck(
                    "comments",
                    "ids that are inserted, and read all at once",
                    "A read that has a write has every write that completed before it began.",
                    List.of("write id", "read → [id …]"),
                    (object, terms) -> new CommentOrder(object)),
            new NamedCheck(
                    "sequential",
                    "subkeys that are inserted in order, and read newest first",
                    "A read that finds a subkey finds the earlier ones too.",
                    List.of("write key", "add [key subkey]", "read → [key [subkey or nil …]]"),
                    (object, terms) -> new SubkeyOrder(object)),
            new NamedCheck(
                    "kafka",
                    "logs of messages, each at an offset",
                    "Readers see each message that was acknowledged, once and in the order of the offsets.",
                    List.of(
                            "send [[send key value] …] → [[send key [offset value]] …]",
                            "poll [[poll]] → [[poll {key [[offset value] …]}]]",
                            "txn, of both",
                            "assign [key …]",
                            "subscribe [key …]"),
                    (object, terms) -> new MessageLogs(object)));

    private NamedChecks() {}

    public static List<NamedCheck> all() {
        return ALL;
    }

    /** Empty: none is called so. */
    public static Optional<NamedCheck> named(String name) {
        return ALL.stream().filter(check -> check.name().equals(name)).findFirst();
    }
}
