package io.minos.reports.text;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;

/** Says in one sentence what a guarantee demands where it was violated. */
public final class Demand {
    private Demand() {}

    public static String of(CheckResult check, Anomaly anomaly) {
        return ViolationHeadline.of(check, anomaly).expected();
    }
}
