package io.minos.checker.rule.linear;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Workloads;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.Register;
import io.minos.checker.verdict.CheckResult;
import io.minos.verifier.history.OperationFamily;

/** Each key by itself is a linearizable register, and revisions order its changes. */
public final class LinearizableRegister implements Check {
    @Override
    public String name() {
        return "linearizable-register";
    }

    @Override
    public boolean concerns(History history) {
        return !Workloads.of(history).registers().keys().isEmpty();
    }

    @Override
    public boolean modelsLosses() {
        return true;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "Every read, write, delete and compare-and-set takes effect atomically between its invocation and its response, in the order of its revision.", history);
        Workloads.Workload registers = Workloads.of(history).registers();
        return CertifiedOrder.judge(OperationFamily.REGISTERS, registers, () -> Spans.registers(registers).entrySet().stream()
                .map(register -> new LinearJudge.Named<>(register.getKey(), register.getValue(), new Register(register.getKey()))).toList(),
                ruling, history, budget);
    }
}
