package io.minos.scenarios.os.build;

import io.minos.nemesis.process.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Hashes files on another host, each once for as long as it is unchanged. Thread-safe. */
final class RemoteDigests {
    private static final String STAMPS = "for file; do stat -L -c '%i %s %y %z' \"$file\" 2>/dev/null || echo -; done";
    private static final String DIGESTS =
            "command -v sha256sum >/dev/null && for file; do sha256sum 2>/dev/null <\"$file\" || echo -; done";
    /** A prefix such as ssh passes all paths in one argument, and Linux limits that to 128 KiB. */
    private static final int BATCH = 200;

    private static final Duration WITHIN = Duration.ofMinutes(2);
    private static final Map<List<Object>, String> KNOWN = new ConcurrentHashMap<>();

    private RemoteDigests() {}

    /** Returns the digest of each file; a hyphen for one that the host lacks. */
    static Map<Path, String> of(Host host, List<Path> files) throws IOException {
        Map<Path, String> digests = new HashMap<>();
        for (int from = 0; from < files.size(); from += BATCH) {
            List<Path> batch = files.subList(from, Math.min(files.size(), from + BATCH));
            Map<Path, String> stamps = ask(host, STAMPS, batch);
            List<Path> unknown = batch.stream()
                    .filter(file -> "-".equals(stamps.get(file)) || !KNOWN.containsKey(key(host, file, stamps)))
                    .toList();
            ask(host, DIGESTS, unknown)
                    .forEach((file, line) -> KNOWN.put(key(host, file, stamps), line.split(" ", 2)[0]));
            batch.forEach(file -> digests.put(file, KNOWN.getOrDefault(key(host, file, stamps), "-")));
        }
        return digests;
    }

    private static List<Object> key(Host host, Path file, Map<Path, String> stamps) {
        return List.of(host.prefix(), file, stamps.getOrDefault(file, "-"));
    }

    private static Map<Path, String> ask(Host host, String script, List<Path> files) throws IOException {
        Map<Path, String> answers = new HashMap<>();
        List<String> lines = files.isEmpty()
                ? List.of()
                : host.run(WITHIN, script, files.stream().map(Path::toString).toArray(String[]::new))
                        .lines()
                        .toList();
        for (int i = 0; i < Math.min(files.size(), lines.size()); i++) {
            answers.put(files.get(i), lines.get(i));
        }
        return answers;
    }
}
