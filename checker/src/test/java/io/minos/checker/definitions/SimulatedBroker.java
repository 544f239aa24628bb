package io.minos.checker.definitions;

import io.minos.checker.definitions.LogCall.Message;
import io.minos.checker.definitions.LogCall.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A small Kafka with the clients of Jepsen's workload. Transactions interleave step by step, and consumers read
 * committed messages up to the first open transaction. All consumers commit their offsets to one group.
 */
final class SimulatedBroker {
    enum Bug {
        NONE,
        ABORT_DOES_NOT_REWIND,
        ASSIGN_MOVES_POSITION,
        SEEK_IS_IGNORED,
        UNLOGGED_REBALANCE,
        POLL_SKIPS,
        POLL_REPEATS,
        POLL_INVENTS,
        READS_ABORTED,
        READS_UNCOMMITTED,
        TORN_COMMIT,
        DUPLICATES,
        REORDERS_SENDS,
        WRONG_OFFSET,
        LOSES_MESSAGE,
        LOSES_HEAD,
        LOSES_TAIL
    }

    private enum State {
        OPEN,
        COMMITTED,
        ABORTED
    }

    private static final int KEYS = 2;
    private static final int INDETERMINATE_MAX = 4;

    private static final class Entry {
        final int value;
        final int producer;
        State state;

        Entry(int value, int producer, State state) {
            this.value = value;
            this.producer = producer;
            this.state = state;
        }
    }

    private static final class Transaction {
        final LogCall call;
        final Map<Integer, Integer> positionsBefore;
        final List<Entry> entries = new ArrayList<>();
        int done;

        Transaction(LogCall call, Map<Integer, Integer> positions) {
            this.call = call;
            positionsBefore = new TreeMap<>(positions);
        }
    }

    private final class Client {
        final int process = processes++;
        final boolean subscribes;
        final Map<Integer, Integer> positions = new TreeMap<>();
        final Set<Integer> topics = new TreeSet<>();
        /** The client learns of a rebalance in its next poll. */
        final Set<Integer> rebalanced = new TreeSet<>();

        Transaction running;

        Client(boolean subscribes) {
            this.subscribes = subscribes;
        }
    }

    private final SplittableRandom random;
    private final Bug bug;
    private final boolean drains;
    private final int subscribersOfFour;
    private final boolean acknowledgesOffsets;
    private final List<List<Entry>> logs = List.of(new ArrayList<>(), new ArrayList<>());
    private final int[] groupOffsets = new int[KEYS];
    private final List<Client> clients = new ArrayList<>();
    private final List<Transaction> undecided = new ArrayList<>();
    private final List<LogCall> calls = new ArrayList<>();
    private int clock;
    private int processes;
    private int values;
    private int indeterminate;

    private SimulatedBroker(long seed, Bug bug, boolean drains) {
        random = new SplittableRandom(seed);
        this.bug = bug;
        this.drains = drains;
        subscribersOfFour = 2 * random.nextInt(3);
        acknowledgesOffsets = random.nextInt(3) > 0;
    }

    /** @param drains whether the history ends with a consumer that reads every log from its beginning to its end */
    static List<LogCall> history(long seed, Bug bug, boolean drains) {
        return new SimulatedBroker(seed, bug, drains).run();
    }

    private List<LogCall> run() {
        for (int i = 1 + random.nextInt(3); i >= 0; i--) clients.add(newClient());
        for (int steps = 30 + random.nextInt(120); steps > 0; steps--) {
            if (oneIn(8)) rebalance();
            if (!undecided.isEmpty() && oneIn(6)) decideIndeterminate();
            step(clients.get(random.nextInt(clients.size())));
        }
        for (Client client : List.copyOf(clients)) {
            while (client.running != null) step(client);
        }
        while (!undecided.isEmpty()) decideIndeterminate();
        if (drains) drain();
        return calls;
    }

    private Client newClient() {
        return new Client(random.nextInt(4) < subscribersOfFour);
    }

    private boolean oneIn(int chances) {
        return random.nextInt(chances) == 0;
    }

    private boolean strikes(Bug which, int chances) {
        return bug == which && oneIn(chances);
    }

    private LogCall invoke(Client client, String f) {
        calls.add(new LogCall(client.process, f, clock++));
        return calls.get(calls.size() - 1);
    }

    private void complete(LogCall call, String type) {
        call.type = type;
        call.completed = clock++;
    }

    private void step(Client client) {
        Transaction txn = client.running;
        if (txn == null && (client.topics.isEmpty() || oneIn(6))) {
            assign(client, oneIn(2) ? Set.of(0, 1) : Set.of(random.nextInt(KEYS)), !client.subscribes && oneIn(4));
        } else if (txn == null) {
            begin(client);
        } else if (txn.done == txn.call.steps.size() || oneIn(20)) {
            end(client, txn);
        } else {
            Step request = txn.call.steps.get(txn.done);
            txn.call.steps.set(
                    txn.done++,
                    request.isSend()
                            ? send(txn, request.messages().get(0))
                            : poll(client, txn.call, drains && oneIn(8) ? 0 : 1 + random.nextInt(3)));
        }
    }

    private void assign(Client client, Set<Integer> keys, boolean seeks) {
        LogCall call = invoke(client, client.subscribes ? "subscribe" : "assign");
        call.keys.addAll(keys);
        call.seeksToBeginning = seeks;
        if (!client.topics.isEmpty() && oneIn(8)) {
            complete(call, "fail");
            return;
        }
        client.topics.clear();
        client.topics.addAll(keys);
        client.positions.keySet().retainAll(keys);
        for (int key : client.subscribes ? Set.<Integer>of() : call.keys) {
            client.positions.putIfAbsent(key, groupOffsets[key]);
            if (seeks && !strikes(Bug.SEEK_IS_IGNORED, 2)) client.positions.put(key, 0);
            if (strikes(Bug.ASSIGN_MOVES_POSITION, 2)) {
                client.positions.put(key, random.nextInt(logs.get(key).size() + 1));
            }
        }
        complete(call, "ok");
        if (client.subscribes) rebalance();
    }

    /** Gives each log to one of its subscribers, which starts at the group's offset. */
    private void rebalance() {
        for (int key = 0; key < KEYS; key++) {
            List<Client> members = new ArrayList<>();
            for (Client client : clients) {
                if (!client.subscribes || !client.topics.contains(key)) continue;
                members.add(client);
                if (client.positions.remove(key) != null) client.rebalanced.add(key);
            }
            if (members.isEmpty()) continue;
            Client owner = members.get(random.nextInt(members.size()));
            owner.positions.put(key, groupOffsets[key]);
            owner.rebalanced.add(key);
        }
    }

    private void begin(Client client) {
        LogCall call = invoke(client, "txn");
        for (int i = random.nextInt(3); i >= 0; i--) {
            boolean sends = oneIn(2);
            call.steps.add(new Step(
                    sends,
                    sends ? List.of(new Message(random.nextInt(KEYS), values++, LogCall.NO_OFFSET)) : List.of(),
                    false));
        }
        client.running = new Transaction(call, client.positions);
    }

    private Step send(Transaction txn, Message message) {
        List<Entry> log = logs.get(message.key());
        // Transaction markers take up offsets.
        if (oneIn(4)) log.add(new Entry(-1, -1, State.ABORTED));
        int offset = log.size();
        for (int copies = strikes(Bug.DUPLICATES, 8) ? 2 : 1; copies > 0; copies--) {
            log.add(new Entry(message.value(), txn.call.process, State.OPEN));
            txn.entries.add(log.get(log.size() - 1));
        }
        Entry previous = log.get(Math.max(0, offset - 1));
        if (previous.producer == txn.call.process && strikes(Bug.REORDERS_SENDS, 2)) {
            log.set(Math.max(0, offset - 1), log.set(offset, previous));
        }
        if (strikes(Bug.WRONG_OFFSET, 8)) offset++;
        boolean isPlaced = acknowledgesOffsets && !oneIn(8);
        return new Step(
                true,
                List.of(new Message(message.key(), message.value(), isPlaced ? offset : LogCall.NO_OFFSET)),
                true);
    }

    private Step poll(Client client, LogCall call, int messagesMax) {
        if (bug != Bug.UNLOGGED_REBALANCE) call.rebalanced.addAll(client.rebalanced);
        client.rebalanced.clear();
        List<Message> polled = new ArrayList<>();
        client.positions.replaceAll((key, position) -> fetch(key, position, messagesMax, polled));
        return new Step(false, polled, true);
    }

    /** Returns the next position. */
    private int fetch(int key, int position, int messagesMax, List<Message> into) {
        List<Entry> log = logs.get(key);
        int offset = position > 0 && strikes(Bug.POLL_REPEATS, 12) ? position - 1 : position;
        for (int left = messagesMax; left > 0 && offset < log.size(); offset++) {
            Entry entry = log.get(offset);
            if (entry.state == State.OPEN && bug != Bug.READS_UNCOMMITTED) break;
            if (entry.state == State.ABORTED && (entry.value < 0 || !strikes(Bug.READS_ABORTED, 6))) {
                if (strikes(Bug.POLL_INVENTS, 12)) into.add(new Message(key, 1_000 + offset, offset));
            } else if (!strikes(Bug.POLL_SKIPS, 20)) {
                into.add(new Message(key, entry.value, offset));
                left--;
            }
        }
        return offset;
    }

    private void end(Client client, Transaction txn) {
        client.running = null;
        if (indeterminate < INDETERMINATE_MAX && oneIn(10)) {
            crash(client, txn);
        } else if (txn.done < txn.call.steps.size() || oneIn(5)) {
            decide(txn, false);
            if (client.subscribes) client.positions.replaceAll((key, position) -> groupOffsets[key]);
            else if (bug != Bug.ABORT_DOES_NOT_REWIND) client.positions.putAll(txn.positionsBefore);
            if (oneIn(4)) forgetResults(txn.call);
            complete(txn.call, "fail");
        } else {
            decide(txn, true);
            complete(txn.call, "ok");
        }
    }

    private void crash(Client client, Transaction txn) {
        indeterminate++;
        undecided.add(txn);
        // An open transaction hides the end of its logs, which only a drain waits for.
        if (!drains) decideIndeterminate();
        complete(txn.call, "info");
        clients.set(clients.indexOf(client), newClient());
        rebalance();
    }

    private void decideIndeterminate() {
        Transaction txn = undecided.remove(0);
        decide(txn, txn.done == txn.call.steps.size() && !oneIn(3));
        if (oneIn(2)) forgetResults(txn.call);
    }

    private static void forgetResults(LogCall call) {
        call.steps.replaceAll(step -> new Step(
                step.isSend(),
                !step.isSend()
                        ? List.of()
                        : step.messages().stream()
                                .map(sent -> new Message(sent.key(), sent.value(), LogCall.NO_OFFSET))
                                .toList(),
                false));
    }

    private void decide(Transaction txn, boolean commits) {
        txn.entries.forEach(entry -> entry.state = commits ? State.COMMITTED : State.ABORTED);
        if (txn.entries.size() > 1 && strikes(Bug.TORN_COMMIT, 2)) txn.entries.get(0).state = State.ABORTED;
        for (Message polled : commits ? txn.call.polled() : List.<Message>of()) {
            groupOffsets[polled.key()] = Math.max(groupOffsets[polled.key()], polled.offset() + 1);
        }
    }

    /** As in Jepsen, a consumer that has not caught up in time crashes, and another one starts again. */
    private void drain() {
        List<Entry> log = logs.get(random.nextInt(KEYS));
        int cut = random.nextInt(log.size() + 1);
        List<Entry> lost = bug == Bug.LOSES_HEAD
                ? log.subList(0, cut)
                : bug == Bug.LOSES_TAIL
                        ? log.subList(cut, log.size())
                        : bug == Bug.LOSES_MESSAGE ? log.subList(Math.max(0, cut - 1), cut) : List.of();
        lost.forEach(entry -> entry.state = State.ABORTED);
        if (oneIn(4)) {
            Client slow = rewound();
            finalPoll(slow, 1);
            finalPoll(slow, 0);
            complete(invoke(slow, "crash"), "info");
        }
        Client reader = rewound();
        if (oneIn(2)) finalPoll(reader, 0);
        boolean hasMore = true;
        while (hasMore) hasMore = finalPoll(reader, 4);
    }

    private Client rewound() {
        var reader = new Client(false);
        assign(reader, Set.of(0, 1), true);
        return reader;
    }

    /** Returns whether the poll returned anything. */
    private boolean finalPoll(Client reader, int messagesMax) {
        LogCall call = invoke(reader, "poll");
        call.steps.add(poll(reader, call, messagesMax));
        complete(call, "ok");
        return !call.polled().isEmpty();
    }
}
