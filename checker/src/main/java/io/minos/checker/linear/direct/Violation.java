package io.minos.checker.linear.direct;

import io.minos.checker.model.Span;
import java.util.List;

/** Ends the construction of an order, because a few operations show that there is none. */
final class Violation extends Exception {
    private static final long serialVersionUID = 1;

    private final transient List<Span<?>> culprits;

    /**
     * @param why a clause without a full stop
     * @param culprits the operations that show it; the first is the one whose response is blamed
     */
    Violation(String why, List<? extends Span<?>> culprits) {
        super(why, null, false, false);
        this.culprits = List.copyOf(culprits);
    }

    Violation(String why, Span<?>... culprits) {
        this(why, List.of(culprits));
    }

    List<Span<?>> culprits() {
        return culprits;
    }

    /** Returns the name by which reports know an operation. */
    static String name(Span<?> span) {
        return "#" + span.id();
    }

    /** Returns the clause that real time orders two operations. */
    static String before(Span<?> first, Span<?> second) {
        return name(first) + " returned before " + name(second) + " was invoked";
    }
}
