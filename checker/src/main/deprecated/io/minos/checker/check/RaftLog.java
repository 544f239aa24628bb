package io.minos.checker.check;

import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class RaftLog extends ForwardingCheck {
    public static final Set<String> LOGGED_KINDS = io.minos.checker.internal.logs.RaftLog.LOGGED_KINDS;

    public RaftLog(Map<String, Supplier<Stream<String>>> logs) {
        super(new io.minos.checker.internal.logs.RaftLog(logs));
    }
}
