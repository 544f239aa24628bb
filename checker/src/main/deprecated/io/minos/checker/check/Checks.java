package io.minos.checker.check;

import io.minos.checker.history.History;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.registry.CheckSelection;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** @deprecated use {@link CheckRegistry} and {@link CheckSelection} */
@Deprecated
public final class Checks {
    private Checks() {}

    public static List<Check> standard(Map<String, Supplier<Stream<String>>> logs) {
        return CheckRegistry.standard(logs);
    }

    public static List<Check> concerning(History history, Map<String, Supplier<Stream<String>>> logs) {
        return CheckRegistry.concerning(history, logs);
    }

    public static Set<String> withImplied(Collection<String> names, History history) {
        return CheckSelection.withImplied(names, history);
    }

    public static List<String> names() {
        return CheckRegistry.names();
    }

    public static List<Check> named(List<String> names, Map<String, Supplier<Stream<String>>> logs) {
        return CheckRegistry.named(names, logs);
    }
}
