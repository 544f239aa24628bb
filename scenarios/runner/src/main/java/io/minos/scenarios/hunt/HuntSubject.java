package io.minos.scenarios.hunt;

import io.minos.scenarios.draw.Feature;
import java.util.List;

/**
 * The store that a hunt tests, and what can be drawn for it.
 *
 * @param title the store and its version, for people
 * @param target as {@code --target} names it
 * @param sha256 the same for hunts that draw the same runs on the same build
 * @param possible the features that a seed can draw
 * @param impossible those that this store or machine does not support
 */
public record HuntSubject(String title, String target, String sha256, List<Feature> possible,
        List<UnsupportedFeature> impossible) {
    public HuntSubject {
        possible = List.copyOf(possible);
        impossible = List.copyOf(impossible);
    }

    /** A feature that no seed draws, with the reason. */
    public record UnsupportedFeature(Feature feature, String reason) {}
}
