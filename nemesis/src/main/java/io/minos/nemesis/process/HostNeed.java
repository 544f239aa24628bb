package io.minos.nemesis.process;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** What a fault needs of the host on which it acts: an architecture, a privilege or programs. */
@FunctionalInterface
public interface HostNeed {
    HostNeed NONE = host -> Optional.empty();

    /**
     * Returns what the host lacks and what to do, such as {@code needs perl: apt install perl-base}; empty: nothing.
     *
     * @throws IOException the host cannot be asked
     */
    Optional<String> missing(Host host) throws IOException;

    /** Returns both needs. The other is only checked if this one is met. */
    default HostNeed and(HostNeed other) {
        return host -> {
            Optional<String> first = missing(host);
            return first.isPresent() ? first : other.missing(host);
        };
    }

    /** Returns the need for these programs on the host's {@code PATH}. */
    static HostNeed programs(String... names) {
        return host -> {
            List<String> missing = host.run(
                            "for name; do command -v \"$name\" >/dev/null || echo \"$name\"; done", names)
                    .lines()
                    .toList();
            return missing.isEmpty()
                    ? Optional.empty()
                    : Optional.of("needs the program" + (missing.size() > 1 ? "s " : " ") + String.join(", ", missing));
        };
    }

    /** Returns what this machine lacks. */
    static Optional<String> missingHere(HostNeed need) {
        try {
            return need.missing(Host.HERE);
        } catch (IOException e) {
            return Optional.of("needs commands that fail here: " + e.getMessage());
        }
    }
}
