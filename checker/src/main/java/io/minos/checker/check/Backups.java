package io.minos.checker.check;

import io.minos.checker.availability.Faults;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.util.List;

/** A backup that is taken while clients write holds what a linearizable read showed just before. The nemesis restores it and compares; its evidence is what is judged. */
public final class Backups implements Check {
    /** Evidence that a backup was restored and read. */
    public static final String RESTORED = "restored";
    /** Evidence of one way in which it is not what the cluster held. */
    public static final String DIFFERS = "backup-differs";

    @Override
    public String name() {
        return "backup";
    }

    @Override
    public boolean concerns(History history) {
        return !details(history, RESTORED).isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "A node that is restored from a backup holds everything that was acknowledged before the backup began.", history);
        details(history, DIFFERS).forEach(detail -> ruling.anomaly(DIFFERS, detail, null, List.of(), List.of()));
        int restored = details(history, RESTORED).size();
        ruling.fact(RESTORED, restored);
        if (restored == 0) {
            ruling.doubt("no backup was restored");
        }
        return ruling.result(Quantity.of(restored, "backup") + " restored, with the keys that the cluster had");
    }

    private static List<String> details(History history, String what) {
        String start = what + ": ";
        return Faults.of(history).stream().flatMap(fault -> fault.evidence().stream()).filter(seen -> seen.startsWith(start)).map(seen -> seen.substring(start.length())).toList();
    }
}
