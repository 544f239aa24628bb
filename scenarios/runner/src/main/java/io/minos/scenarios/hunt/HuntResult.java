package io.minos.scenarios.hunt;

import io.minos.scenarios.pool.Ending;

/**
 * How a hunt ended.
 *
 * @param violated whether a run is INVALID, also if the baseline accepts its findings
 * @param headline the verdict in one line
 */
public record HuntResult(int exitCode, boolean violated, String headline) {
    static HuntResult of(HuntState hunt) {
        return new HuntResult(
                hunt.campaign().outcome().exitCode(),
                hunt.campaign().ending() == Ending.INVALID,
                HuntText.headline(hunt));
    }
}
