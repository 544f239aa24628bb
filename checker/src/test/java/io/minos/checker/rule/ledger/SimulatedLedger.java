package io.minos.checker.rule.ledger;

import io.minos.checker.history.Event;
import io.minos.checker.history.ObjectAction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** A correct store of one bank or one counter, with a log whose end reads may miss and a fault may cut off. */
final class SimulatedLedger {
    private static final List<String> ACCOUNTS = List.of("a", "b", "c", "d", "e");
    private static final int OPERATIONS = 200;
    private static final int CLIENTS = 5;

    private static final class Client {
        int process;
        /** The position in the log that its reads must not fall behind. */
        int seen;
        /** Its open request, and then the response once the store has performed it. */
        final List<ObjectAction> call = new ArrayList<>();
    }

    private final LedgerHistory history;
    private final boolean bank;
    private final Random random;
    private final List<long[]> log = new ArrayList<>();

    SimulatedLedger(LedgerHistory history, boolean bank, long seed) {
        this.history = history;
        this.bank = bank;
        random = new Random(seed);
        log.add(bank ? new long[] {10, 10, 10, 10, 10} : new long[1]);
    }

    /**
     * @param lag how many writes a read may miss, other than those that its client has seen
     * @param lost how many writes a fault undoes halfway
     */
    LedgerHistory run(int timeoutPercent, int lag, int lost) {
        if (bank) history.with("99 open abcde 10");
        List<Client> clients =
                IntStream.range(0, CLIENTS).mapToObj(i -> new Client()).toList();
        for (int i = 0; i < CLIENTS; i++) clients.get(i).process = 100 + i;
        for (int started = 0; started < OPERATIONS || clients.stream().anyMatch(one -> !one.call.isEmpty()); ) {
            Client client = clients.get(random.nextInt(CLIENTS));
            if (!client.call.isEmpty()) {
                advance(client, timeoutPercent, lag);
            } else if (started++ < OPERATIONS) {
                client.call.add(request());
                history.event(client.process, Event.Type.INVOKE, client.call.get(0));
                if (started == OPERATIONS / 2 && lost > 0) {
                    history.fault();
                    log.subList(log.size() - lost, log.size()).clear();
                    clients.forEach(one -> one.seen = log.size() - 1);
                }
            }
        }
        history.settle();
        ObjectAction last = bank ? new ObjectAction.Balances(ACCOUNTS) : new ObjectAction.CounterRead("c");
        history.event(98, Event.Type.INVOKE, last);
        history.event(98, Event.Type.OK, perform(last, new Client(), 0));
        return history;
    }

    private ObjectAction request() {
        if (random.nextBoolean()) return bank ? new ObjectAction.Balances(ACCOUNTS) : new ObjectAction.CounterRead("c");
        int from = random.nextInt(ACCOUNTS.size());
        int to = (from + 1 + random.nextInt(ACCOUNTS.size() - 1)) % ACCOUNTS.size();
        return bank
                ? new ObjectAction.Transfer(ACCOUNTS.get(from), ACCOUNTS.get(to), 1 + random.nextInt(5))
                : new ObjectAction.CounterAdd("c", 1 + random.nextInt(5));
    }

    private void advance(Client client, int timeoutPercent, int lag) {
        if (random.nextInt(200) < timeoutPercent) {
            history.event(client.process, Event.Type.INFO, client.call.get(0));
            client.process += CLIENTS;
            client.call.clear();
        } else if (client.call.size() == 1) {
            client.call.add(perform(client.call.get(0), client, lag));
        } else {
            history.event(client.process, Event.Type.OK, client.call.get(1));
            client.call.clear();
        }
    }

    private ObjectAction perform(ObjectAction request, Client client, int lag) {
        client.seen = Math.max(client.seen, log.size() - 1 - (request.readOnly() ? random.nextInt(lag + 1) : 0));
        long[] sums = Arrays.copyOf(log.get(client.seen), log.get(0).length);
        if (request.readOnly()) {
            return bank ? LedgerHistory.balances(ACCOUNTS, sums) : new ObjectAction.CounterRead("c", sums[0]);
        }
        ObjectAction response = request;
        if (request instanceof ObjectAction.Transfer transfer) {
            boolean funded = sums[ACCOUNTS.indexOf(transfer.from())] >= transfer.amount();
            response = new ObjectAction.Transfer(transfer.from(), transfer.to(), transfer.amount(), funded);
            if (!funded) return response;
            sums[ACCOUNTS.indexOf(transfer.from())] -= transfer.amount();
            sums[ACCOUNTS.indexOf(transfer.to())] += transfer.amount();
        } else {
            sums[0] += ((ObjectAction.CounterAdd) request).delta();
        }
        log.add(sums);
        client.seen++;
        return response;
    }
}
