package io.minos.scenarios.launch;

import io.minos.nemesis.fault.IoPoints;
import io.minos.nemesis.fault.definition.IoPointSpec;
import io.minos.scenarios.os.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps learned I/O points from one hunt to the next. A cache that cannot be used only costs the learning run. */
record IoPointCache(Path file) {
    private static final Logger log = LoggerFactory.getLogger(IoPointCache.class);

    /**
     * Returns the entry in the user's cache directory, or nothing if the user has none.
     *
     * @param identity covers the store's build and all else on which its points depend
     */
    static Optional<IoPointCache> of(Map<String, String> environment, String identity) {
        // The points also depend on how they are learned.
        String name = Sha256.ofText(identity + IoPointSpec.RANDOM_WORD + IoPointSpec.ALL_CALLS);
        return Stream.of(
                        Path.of(environment.getOrDefault("XDG_CACHE_HOME", "")),
                        Path.of(environment.getOrDefault("HOME", ""), ".cache"))
                .filter(Path::isAbsolute)
                .findFirst()
                .map(cache -> new IoPointCache(cache.resolve("minos/io-points/" + name + ".json")));
    }

    Optional<IoPoints> read() {
        try {
            return Optional.of(IoPoints.read(file))
                    .filter(points -> !points.points().isEmpty());
        } catch (IOException missingOrDamaged) {
            return Optional.empty();
        }
    }

    void write(IoPoints points) {
        try {
            Files.createDirectories(file.resolveSibling(""));
            points.write(file);
        } catch (IOException e) {
            log.debug("the I/O points cannot be kept in {}", file, e);
        }
    }
}
