package io.minos.scenarios.sim;

import io.minos.scenarios.hunt.draw.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Where a fault of the network is, when a seed does not leave that to its target. */
final class DrawnLinks {
    private static final double NAMED = 0.4;

    private DrawnLinks() {}

    /** Two sides by name, or single links, or the target and the others. */
    static void sides(Map<String, String> parameters, Dice dice, int members) {
        if (members > 2 && dice.chance(NAMED)) {
            List<String> some = Aim.some(dice, members);
            String others = Aim.names(members).stream()
                    .filter(name -> !some.contains(name))
                    .collect(Collectors.joining(","));
            parameters.put("groups", String.join(",", some) + "|" + others);
        } else {
            links(parameters, dice, members);
        }
    }

    /** Up to three links, or none: whether there are any. */
    static boolean links(Map<String, String> parameters, Dice dice, int members) {
        if (members <= 2 || !dice.chance(NAMED)) {
            return false;
        }
        List<String> all = new ArrayList<>();
        for (int from = 1; from <= members; from++) {
            for (int to = from + 1; to <= members; to++) {
                all.add(dice.chance(0.5) ? "n" + from + "-n" + to : "n" + to + "-n" + from);
            }
        }
        parameters.put("links", String.join(",", dice.some(all, dice.between(1, Math.min(3, all.size() - 1)))));
        return true;
    }
}
