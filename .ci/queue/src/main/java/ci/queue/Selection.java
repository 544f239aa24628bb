package ci.queue;

import java.util.List;

/** The tests that a form of {@code ./minos test} runs. CONTRIBUTING.md explains the tags. */
enum Selection {
    PLAIN,
    REMAINING,
    ALL,
    DEEP;

    private static final String ANY = "(any() | none())";
    private static final String EXTRA = "(programs | builds | long)";
    /** These only compute, so at the lowest priority they get the time that the others leave. */
    private static final String IDLE = "(oracle & long & !programs)";
    /** Its tests need the package, so none of them is plain. */
    private static final String PACKAGED = "scenarios/junit";

    /** The tests of a module that this tag expression selects. */
    record Lane(String tags, boolean isIdle) {}

    List<Lane> lanes(String module) {
        String tags = this == ALL || module.equals(PACKAGED) ? ANY : EXTRA;
        return switch (this) {
            case PLAIN -> module.equals(PACKAGED) ? List.of() : List.of(new Lane("!" + EXTRA, false));
            case REMAINING, ALL -> List.of(new Lane(tags + " & !" + IDLE, false), new Lane(IDLE, true));
            case DEEP -> List.of(new Lane("oracle", false));
        };
    }

    /** Returns the files beside this module's pom that say which classes take long. */
    List<String> timings() {
        return switch (this) {
            case PLAIN -> List.of("plain-seconds.txt");
            case REMAINING, DEEP -> List.of("remaining-seconds.txt");
            case ALL -> List.of("plain-seconds.txt", "remaining-seconds.txt");
        };
    }
}
