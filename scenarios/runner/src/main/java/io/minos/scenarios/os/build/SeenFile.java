package io.minos.scenarios.os.build;

import io.minos.nemesis.process.FileWatch.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** A path that the nodes have used, with what it was when Minos first heard of it. It is not thread-safe. */
final class SeenFile {
    final Path path;
    final Set<Use> uses = EnumSet.noneOf(Use.class);
    /** Whether it was used before all nodes served for the first time. */
    final boolean isEarly;

    private boolean isSystem;
    private String state = "";
    private String stamp = "";
    private List<Path> entries = List.of();

    SeenFile(Path path, boolean isEarly) {
        this.path = path;
        this.isEarly = isEarly;
    }

    /**
     * @param isOfSystem whether it lies among the machine's files, for which the size and the time are enough
     * @param isOwn whether it belongs to the build wherever it lies
     */
    void add(Use use, boolean isOfSystem, boolean isOwn) {
        if ((use == Use.LIST || use == Use.EXAMINE_AND_LIST) && !wasListed()) {
            entries = DirectoryListing.entries(path);
        }
        if ((state.isEmpty() && use != Use.WRITE && use != Use.RENAME) || (isSystem && isOwn)) {
            isSystem = isOfSystem && !isOwn;
            stamp = FileState.stamp(path);
            state = isSystem ? stamp : FileState.of(path);
        }
        uses.add(use);
    }

    /** Returns an empty text if the nodes have only written it. */
    String state() {
        return state;
    }

    boolean isSystem() {
        return isSystem;
    }

    List<Path> entries() {
        return entries;
    }

    boolean wasListed() {
        return uses.contains(Use.LIST) || uses.contains(Use.EXAMINE_AND_LIST);
    }

    boolean wasOpened() {
        return uses.contains(Use.READ) || uses.contains(Use.EXECUTE);
    }

    /** Returns whether it is no longer what it was, also if its content has been changed back. */
    boolean hasChanged() {
        return !state.isEmpty()
                && (!FileState.stamp(path).equals(stamp)
                        || (!isSystem && !FileState.of(path).equals(state)));
    }

    /** Returns whether it is a file with this attribute, a time, between then and now. */
    boolean has(String attribute, Instant since) {
        try {
            Instant time = ((FileTime) Files.getAttribute(path, attribute)).toInstant();
            return Files.isRegularFile(path) && time.isAfter(since) && !time.isAfter(Instant.now());
        } catch (IOException missing) {
            return false;
        }
    }
}
