package io.minos.checker.workload;

import java.util.Locale;

/** Derives a workload's kind from its class only once, because plans and draws compare kinds all the time. */
final class DefaultKinds extends ClassValue<String> {
    static final DefaultKinds BY_CLASS = new DefaultKinds();

    private DefaultKinds() {}

    @Override
    protected String computeValue(Class<?> type) {
        return type.getSimpleName()
                .replace("Workload", "")
                .replaceAll("(?<=.)(?=[A-Z])", "-")
                .toLowerCase(Locale.ROOT);
    }
}
