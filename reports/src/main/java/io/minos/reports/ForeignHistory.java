package io.minos.reports;

import io.minos.checker.history.imported.Recording;
import io.minos.checker.verdict.Linearization;
import java.util.List;

/**
 * What the timeline needs of a history in another tool's terms, besides its lines.
 *
 * @param recording has the keys, the values and the nemesis
 * @param orders of its objects, to be drawn
 */
public record ForeignHistory(Recording recording, List<Linearization> orders) {
    public ForeignHistory {
        orders = List.copyOf(orders);
    }

    public ForeignHistory(Recording recording) {
        this(recording, List.of());
    }
}
