package io.minos.scenarios.hunt;

import java.nio.file.Path;
import java.util.List;

/**
 * How a hunt ended.
 *
 * @param lines for the console; they may hold a store's text
 */
public record HuntResult(int exitCode, List<String> lines) {
    static HuntResult of(HuntState hunt, Path directory, String whyOver) {
        return new HuntResult(hunt.campaign().ending().exitCode(), HuntText.closing(hunt, directory, whyOver));
    }
}
