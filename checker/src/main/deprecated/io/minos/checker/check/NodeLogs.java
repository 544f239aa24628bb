package io.minos.checker.check;

import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class NodeLogs extends ForwardingCheck {
    public static final String NAME = io.minos.checker.internal.logs.NodeLogs.NAME;
    public static final String EXCUSED = io.minos.checker.internal.logs.NodeLogs.EXCUSED;
    public static final String STACK_TRACE = io.minos.checker.internal.logs.NodeLogs.STACK_TRACE;
    public static final String ROUTINE_TRACES = io.minos.checker.internal.logs.NodeLogs.ROUTINE_TRACES;

    public NodeLogs(Map<String, Supplier<Stream<String>>> logs) {
        super(new io.minos.checker.internal.logs.NodeLogs(logs));
    }

    public static String withoutNumbers(String line) {
        return io.minos.checker.internal.logs.NodeLogs.withoutNumbers(line);
    }
}
