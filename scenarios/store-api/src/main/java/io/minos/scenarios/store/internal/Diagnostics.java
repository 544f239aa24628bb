package io.minos.scenarios.store.internal;

import io.minos.checker.internal.liveness.ResourceSample;
import io.minos.checker.internal.profile.ProfileException;
import io.minos.checker.internal.profile.ProfileNode;
import io.minos.checker.internal.profile.StoreProfile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sections {@code stacks} and {@code resources} of a profile.
 *
 * @param gauges the metrics that return to their old values when the clients are gone
 * @param files patterns for the names of the files that must not pile up
 * @param ignored those of {@link ResourceSample#BUILT_IN} that may grow
 * @param linger how long the store may keep what it no longer needs
 * @param backlogBytesMax how much memory a node may hold for stalled peers
 */
public record Diagnostics(Optional<NodeQuery> stacks, Optional<NodeQuery> metrics, List<String> gauges,
        List<String> files, List<String> ignored, Duration linger, OptionalLong backlogBytesMax) {

    private static final List<String> TEMPORARY = List.of("*.tmp", "*.tmp.*", "*.temp", "*.part", "tmp*", "temp-*");
    private static final Pattern SIZE = Pattern.compile("([1-9]\\d{0,5})(MiB|GiB)");
    /** The JVM's cached thread pools keep an idle thread for a minute. */
    private static final Duration LINGER = Duration.ofSeconds(70);

    /** @throws ProfileException if one of the sections is wrong */
    public static Diagnostics of(StoreProfile profile) {
        ProfileNode resources = profile.at("resources")
                .withOnly("metrics", "gauges", "files", "ignore", "linger", "backlog");
        if (resources.has("metrics") != resources.has("gauges")) {
            throw resources.wrong("must have both metrics and gauges, or neither");
        }
        return new Diagnostics(profile.at("stacks").optional(NodeQuery::read),
                resources.at("metrics").optional(NodeQuery::read), resources.at("gauges").list(Diagnostics::gauge),
                resources.at("files").optional(files -> files.list(Diagnostics::fileName)).orElse(TEMPORARY),
                resources.at("ignore").list(name -> name.oneOf(ResourceSample.BUILT_IN, String::toString)),
                resources.at("linger").optional(ProfileNode::duration).orElse(LINGER),
                resources.has("backlog") ? OptionalLong.of(bytes(resources.at("backlog"))) : OptionalLong.empty());
    }

    private static long bytes(ProfileNode size) {
        Matcher parts = SIZE.matcher(size.text());
        if (!parts.matches()) {
            throw size.wrong("must be a size of at least 1MiB, such as 64MiB or 1GiB");
        }
        return Long.parseLong(parts.group(1)) << (parts.group(2).equals("MiB") ? 20 : 30);
    }

    private static String gauge(ProfileNode name) {
        if (!name.text().matches("[\\w.:-]+")) {
            throw name.wrong("must be the name of a metric, without labels");
        }
        return name.text();
    }

    private static String fileName(ProfileNode pattern) {
        if (!pattern.text().matches("[^/]+")) {
            throw pattern.wrong("must be a pattern for a file's name without its directory, such as '*.tmp'");
        }
        return pattern.text();
    }
}
