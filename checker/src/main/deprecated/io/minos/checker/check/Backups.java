package io.minos.checker.check;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class Backups extends ForwardingCheck {
    public static final String RESTORED = io.minos.checker.internal.durability.Backups.RESTORED;
    public static final String DIFFERS = io.minos.checker.internal.durability.Backups.DIFFERS;

    public Backups() {
        super(new io.minos.checker.internal.durability.Backups());
    }

    public static List<ObjectNode> contents(String node, boolean restored, long revision, Map<String, String> keys) {
        return io.minos.checker.internal.durability.Backups.contents(node, restored, revision, keys);
    }
}
