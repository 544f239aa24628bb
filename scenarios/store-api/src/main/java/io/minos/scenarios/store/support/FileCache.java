package io.minos.scenarios.store.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Remembers something costly to learn about a file, such as a program's version, until it changes. Thread-safe. */
public final class FileCache<T> {
    /** File times are coarse, so a younger file could change again and keep its times. */
    private static final Duration AGE_MIN = Duration.ofSeconds(2);

    private final Map<Map<String, Object>, T> values = new ConcurrentHashMap<>();

    /** Returns the known value, or learns it while other callers wait. An empty result is not remembered. */
    public Optional<T> get(Path file, Supplier<Optional<T>> learn) {
        Map<String, Object> identity;
        try {
            identity = new HashMap<>(Files.readAttributes(file, "unix:ino,size,ctime,lastModifiedTime"));
        } catch (IOException | UnsupportedOperationException unknown) {
            return learn.get();
        }
        identity.put("path", file);
        boolean isSettled =
                ((FileTime) identity.get("ctime")).toInstant().plus(AGE_MIN).isBefore(Instant.now());
        return isSettled
                ? Optional.ofNullable(
                        values.computeIfAbsent(identity, absent -> learn.get().orElse(null)))
                : learn.get();
    }
}
