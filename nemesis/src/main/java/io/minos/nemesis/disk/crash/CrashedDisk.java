package io.minos.nemesis.disk.crash;

import io.minos.checker.history.index.DroppedChange;
import io.minos.checker.history.index.EvidenceFacts;
import io.minos.format.output.Artifacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A node's files after a crash, and the changes that they lack. */
public final class CrashedDisk {
    private static final int QUOTED_MAX = 8;

    private final CrashState state;
    private final DiskImage image;
    private final List<String> dropped;
    private final Set<String> droppedCalls;
    private final List<String> keptByExt4;
    private final List<DroppedChange> losses;

    CrashedDisk(
            CrashState state,
            DiskImage image,
            List<String> dropped,
            Set<String> droppedCalls,
            List<String> keptByExt4,
            List<DroppedChange> losses) {
        this.losses = List.copyOf(losses);
        this.state = state;
        this.image = image;
        this.dropped = List.copyOf(dropped);
        this.droppedCalls = Set.copyOf(droppedCalls);
        this.keptByExt4 = List.copyOf(keptByExt4);
    }

    CrashedDisk with(DiskImage other) {
        return new CrashedDisk(state, other, dropped, droppedCalls, keptByExt4, losses);
    }

    /** Returns the whole loss as the typed fields of a fault's evidence. */
    public EvidenceFacts facts(String node) {
        return EvidenceFacts.dropped(node, losses);
    }

    DiskImage image() {
        return image;
    }

    public CrashState state() {
        return state;
    }

    /** Returns a phrase for each change that did not reach the disk, newest first. */
    public List<String> dropped() {
        return dropped;
    }

    /** Returns whether the change of this call, as a {@link DiskJournal} words it, was dropped whole. */
    public boolean hasDropped(String call) {
        return droppedCalls.contains(call);
    }

    /** Returns a phrase for each dropped change that ext4 keeps with its default options. */
    public List<String> keptByExt4() {
        return keptByExt4;
    }

    /** Replaces the content of the directory by these files. */
    public void write(Path directory) throws IOException {
        image.write(directory);
    }

    /** Replaces the content of a directory by a copy of kept files, with their holes, hard links and permissions. */
    public static void copy(Path kept, Path directory) throws IOException {
        DiskImage.read(kept).write(directory);
    }

    /** Returns the loss as a fault's evidence. A list that is too long to quote goes to a file in the directory. */
    public String describe(String fault, String node, Path commands) throws IOException {
        if (dropped.isEmpty()) {
            return node + " lost nothing" + (state == CrashState.NOTHING ? ", because it had synced its files" : "");
        }
        String text = node + " kept " + state.kept() + ". It lost "
                + dropped.stream().limit(QUOTED_MAX).collect(Collectors.joining("; "));
        if (dropped.size() <= QUOTED_MAX) {
            return text;
        }
        Path list = Files.createDirectories(commands).resolve(fault + "-" + node + "-dropped.txt");
        Artifacts.replace(list, String.join("\n", dropped) + "\n");
        return text + "; and " + (dropped.size() - QUOTED_MAX) + " more, which " + commands.getFileName() + "/"
                + list.getFileName() + " lists";
    }
}
