package io.minos.checker.rule.register;

import io.minos.checker.history.F;
import io.minos.checker.workload.ClientWorkload;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.WorkloadBounds;
import java.util.List;

/**
 * Clients that go from node to node with every operation. Each writes a key of its own, reads it elsewhere, and reads
 * it at revisions that it has observed and around the last compaction.
 */
public record SessionsWorkload(
        @Meaning("This many clients run in addition to those of `concurrency`.")
        int clients,

        @Meaning("Each of these clients sends this many operations a second.")
        int rate)
        implements ClientWorkload {
    public SessionsWorkload {
        WorkloadBounds.positive("clients", clients);
        WorkloadBounds.positive("rate", rate);
    }

    public SessionsWorkload() {
        this(3, 10);
    }

    @Override
    public String prefix() {
        return "c/";
    }

    @Override
    public List<String> asks() {
        return List.of(F.READ, F.WRITE, F.DELETE, F.READ_AT);
    }

    @Override
    public KeyModel keyModel() {
        return KeyModel.REGISTERS;
    }

    @Override
    public Draw huntDraw() {
        return new Draw(17, 0.35, dice -> new SessionsWorkload(dice.between(2, 4), dice.pick(List.of(10, 20))));
    }

    @Override
    public Draw simulationDraw() {
        return new Draw(0.4, dice -> new SessionsWorkload(dice.between(1, 3), dice.between(2, 10)));
    }
}
