package io.minos.checker.check;

import io.minos.checker.internal.events.OlderHistories;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** @deprecated a {@code fault-inject} event lists the kinds that its fault amounts to, in {@code amountsTo} */
@Deprecated
public final class FaultEffects {

    private FaultEffects() {}

    /** Returns a fault's own kind and those that it amounts to. Guarantees cover it only if they cover them all. */
    public static List<String> kinds(String kind, Map<String, ?> parameters) {
        return Stream.concat(Stream.of(kind), OlderHistories.fault(kind, parameters).amountsTo().stream()).toList();
    }
}
