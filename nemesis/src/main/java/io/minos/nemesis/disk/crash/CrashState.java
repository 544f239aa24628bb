package io.minos.nemesis.disk.crash;

import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/** Says which of a node's unsynced changes reach the disk before a crash. */
public enum CrashState {
    NOTHING("nothing that was not synced"),
    PREFIX("its unsynced changes up to some moment"),
    SUBSET("a random subset of its unsynced changes and of their sectors"),
    TORN("its unsynced changes up to one write, and some sectors of that write"),
    NAMES("its unsynced creations, renames and resizes, but no unsynced data"),
    ZEROS("the unsynced names and sizes of its files, but no unsynced data"),
    DATA("its unsynced data, but no unsynced creation, rename or removal"),
    EVERYTHING("everything that it had written");

    /** Losing everything is the surest way to show a missing sync, so it comes most often. */
    private static final List<CrashState> DRAWN =
            List.of(NOTHING, NOTHING, NOTHING, PREFIX, SUBSET, TORN, NAMES, ZEROS, DATA);

    private final String kept;

    CrashState(String kept) {
        this.kept = kept;
    }

    public static CrashState draw(RandomGenerator random) {
        return DRAWN.get(random.nextInt(DRAWN.size()));
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String kept() {
        return kept;
    }
}
