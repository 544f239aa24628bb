package io.minos.scenarios.runner.internal.episode;

import io.minos.nemesis.internal.Deadline;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Looks for the sign of a state, from its own creation on. For one thread. */
interface StateSensor extends AutoCloseable {
    record Sign(String node, String detail) {}

    Optional<Sign> look();

    @Override
    default void close() {}

    /** Returns a sensor that asks the nodes in turn. */
    static StateSensor ofEach(List<String> nodes, Function<String, Supplier<Optional<String>>> watch) {
        Map<String, Supplier<Optional<String>>> watches = new LinkedHashMap<>();
        nodes.forEach(node -> watches.put(node, watch.apply(node)));
        return () -> watches.entrySet().stream()
                .flatMap(each -> each.getValue().get().map(detail -> new Sign(each.getKey(), detail)).stream())
                .findFirst();
    }

    /** Returns a sensor that rests after each look in vain, because a look costs the nodes a request. */
    default StateSensor resting(long millis) {
        return () -> {
            Optional<Sign> sign = look();
            if (sign.isEmpty()) Deadline.pause(millis);
            return sign;
        };
    }
}
