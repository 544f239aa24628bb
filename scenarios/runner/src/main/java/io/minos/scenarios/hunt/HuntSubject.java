package io.minos.scenarios.hunt;

import io.minos.scenarios.hunt.draw.Condition;
import io.minos.scenarios.hunt.draw.Feature;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The store that a hunt tests, and what can be drawn for it.
 *
 * @param title the store and its version, for people
 * @param target as {@code --target} names it
 * @param sha256 the same for hunts that draw the same runs on the same build
 * @param digests of the things that must stay the same, by what people call them
 * @param possible the features that a seed can draw
 * @param impossible those that this store or machine does not support
 * @param set the values of {@code --set}, for people
 * @param machineLacks by fault, the programs or privileges without which it is not drawn here
 * @param conditions those whose pairs the hunt tries; none in a hunt that an older version wrote
 */
public record HuntSubject(
        String title,
        String target,
        String sha256,
        Map<String, String> digests,
        List<Feature> possible,
        List<UnsupportedFeature> impossible,
        String set,
        Map<String, String> machineLacks,
        List<Condition> conditions) {
    public HuntSubject {
        digests = digests == null ? Map.of() : new TreeMap<>(digests);
        possible = List.copyOf(possible);
        impossible = List.copyOf(impossible);
        set = set == null ? "" : set;
        machineLacks = machineLacks == null ? Map.of() : new TreeMap<>(machineLacks);
        conditions = conditions == null ? List.of() : List.copyOf(conditions);
    }

    boolean isSameAs(HuntSubject other) {
        return sha256.equals(other.sha256) && differences(other).isEmpty();
    }

    /** Names the things in which another subject is known to differ. */
    List<String> differences(HuntSubject other) {
        return digests.keySet().stream()
                .filter(name -> other.digests.containsKey(name)
                        && !other.digests.get(name).equals(digests.get(name)))
                .toList();
    }

    /** A feature that no seed draws, with the reason. */
    public record UnsupportedFeature(Feature feature, String reason) {}
}
