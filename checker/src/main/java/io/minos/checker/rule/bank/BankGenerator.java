package io.minos.checker.rule.bank;

import io.minos.checker.history.ObjectAction;
import io.minos.checker.workload.OperationGenerator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Transfers money between the accounts of a bank, and reads all balances, as Jepsen's bank test does. After a number of
 * operations it opens a new bank. It uses a bank only after all its accounts certainly exist.
 *
 * @param prefix of all its keys; an account's key is {@code prefix}, the bank's number, a slash and its own number
 * @param balance of each new account
 */
public record BankGenerator(
        String prefix, int accounts, int balance, int maxTransfer, int operationsPerBank, State state)
        implements OperationGenerator {
    /**
     * @param accounts of the bank in use; empty before the first is open
     * @param used operations on that bank
     * @param opening whether a request to open another bank is under way
     */
    record State(List<String> accounts, long used, boolean opening, long nextBank) {}

    public static BankGenerator of(String prefix, int accounts, int balance, int maxTransfer, int operationsPerBank) {
        return new BankGenerator(
                prefix, accounts, balance, maxTransfer, operationsPerBank, new State(List.of(), 0, false, 0));
    }

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        List<String> open = state.accounts();
        if (open.isEmpty() || needsBank() && !state.opening()) {
            List<String> keys = IntStream.range(0, accounts)
                    .mapToObj(i -> prefix + state.nextBank() + "/" + i)
                    .toList();
            return new Step(
                    new ObjectAction.OpenAccounts(keys, balance),
                    in(new State(open, state.used(), true, state.nextBank() + 1)));
        }
        OperationGenerator next = in(new State(open, state.used() + 1, state.opening(), state.nextBank()));
        if (random.nextBoolean()) {
            return new Step(new ObjectAction.Balances(open), next);
        }
        int from = random.nextInt(accounts);
        int to = (from + 1 + random.nextInt(accounts - 1)) % accounts;
        return new Step(new ObjectAction.Transfer(open.get(from), open.get(to), 1 + random.nextInt(maxTransfer)), next);
    }

    @Override
    public OperationGenerator observe(Completion completion) {
        if (!(completion.request() instanceof ObjectAction.OpenAccounts opened)) {
            return this;
        }
        return completion.ok() && needsBank()
                ? in(new State(opened.keys(), 0, false, state.nextBank()))
                : in(new State(state.accounts(), state.used(), false, state.nextBank()));
    }

    private boolean needsBank() {
        return state.accounts().isEmpty() || state.used() >= operationsPerBank;
    }

    private BankGenerator in(State next) {
        return new BankGenerator(prefix, accounts, balance, maxTransfer, operationsPerBank, next);
    }
}
