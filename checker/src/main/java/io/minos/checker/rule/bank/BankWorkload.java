package io.minos.checker.rule.bank;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.StoredValues;
import io.minos.checker.rule.objects.ObjectWorkload;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.RequiredGuarantee;
import io.minos.checker.workload.WorkloadBounds;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Transfers between accounts, and reads of all balances. */
public record BankWorkload(
        int share,

        @Meaning(min = 2, max = 64, value = "A bank has this many accounts.")
        int accounts,

        @Meaning("Each account starts with this balance.") int balance,
        @Meaning("A transfer moves at most this amount.") int maxTransfer,

        @Meaning("Each bank is replaced after this many operations.")
        int operationsPerBank)
        implements ObjectWorkload {
    public BankWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.txnKeys("accounts", accounts, 2);
        WorkloadBounds.positive("balance", balance);
        WorkloadBounds.positive("maxTransfer", maxTransfer);
        WorkloadBounds.positive("operationsPerBank", operationsPerBank);
    }

    public BankWorkload() {
        this(2, 5, 10, 5, 200);
    }

    @Override
    public String prefix() {
        return "b/";
    }

    @Override
    public List<String> asks() {
        return List.of(F.OPEN_ACCOUNTS, F.TRANSFER, F.BALANCES);
    }

    @Override
    public OperationGenerator objects() {
        return BankGenerator.of(prefix(), accounts, balance, maxTransfer, operationsPerBank);
    }

    @Override
    public List<Action.Micro> firstRequest(ObjectAction operation) {
        return operation instanceof ObjectAction.OpenAccounts open
                ? open.keys().stream().map(key -> write(key, open.balance(), 0)).toList()
                : ObjectWorkload.super.firstRequest(operation);
    }

    /** Returns nothing for a transfer that would overdraw its account. */
    @Override
    public List<Action.Micro> changes(ObjectAction operation, Function<String, @Nullable String> values, long tag) {
        if (!(operation instanceof ObjectAction.Transfer transfer)) return List.of();
        long from = StoredValues.number(values.apply(transfer.from())) - transfer.amount();
        long to = StoredValues.number(values.apply(transfer.to())) + transfer.amount();
        return from < 0 ? List.of() : List.of(write(transfer.from(), from, tag), write(transfer.to(), to, tag));
    }

    private static Action.Micro write(String account, long amount, long tag) {
        return new Action.Micro.Write(account, StoredValues.ofNumber(amount, tag));
    }

    @Override
    public List<OwnCheck> checks() {
        return List.of(new OwnCheck(new BankCheck(), F.TRANSFER, RequiredGuarantee.NO_LOST_UPDATES));
    }

    @Override
    public Optional<String> whyUnjudged(
            Guarantees guarantees, Collection<String> notJudged, Predicate<String> supports) {
        return RequiredGuarantee.NO_LOST_UPDATES.unmetBy(guarantees);
    }

    @Override
    public boolean mayRepeatKeys() {
        return true;
    }

    @Override
    public Draw huntDraw() {
        return new Draw(12, 0.06, dice -> new BankWorkload(3, dice.between(3, 8), 10, 5, 200));
    }
}
