package io.minos.scenarios.hunt;

import io.minos.scenarios.campaign.Ending;
import java.util.List;

/**
 * How a hunt ended.
 *
 * @param lines for the console; they may hold a store's text
 * @param violated whether a run is INVALID, also if the baseline accepts its findings
 * @param headline the one of those lines that has the verdict
 */
public record HuntResult(int exitCode, List<String> lines, boolean violated, String headline) {
    static HuntResult of(HuntLead lead, String whyOver) {
        HuntState hunt = lead.hunt();
        return new HuntResult(hunt.campaign().outcome().exitCode(), HuntText.closing(lead, whyOver),
                hunt.campaign().ending() == Ending.INVALID, HuntText.headline(hunt));
    }
}
