package io.minos.nemesis.disk.crash;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A file or directory, both as the node sees it and as it certainly is on the disk. */
final class Inode {
    final long number;
    FileAttributes attributes;

    @Nullable
    Inode parent;

    Sectors cached = new Sectors();
    Sectors durable = new Sectors();
    final Map<String, Inode> cachedEntries = new TreeMap<>();
    final Map<String, Inode> durableEntries = new TreeMap<>();
    Map<String, String> cachedExtended = Map.of();
    Map<String, String> durableExtended = Map.of();
    /** The changes that lead from the durable content to the cached content, oldest first. */
    final Deque<DataChange> unsynced = new ArrayDeque<>();
    /** The sectors whose sync has failed. Linux marks their pages clean, so no later sync writes them. */
    final NavigableSet<Long> failed = new TreeSet<>();
    /** Whether the content can change without a write. */
    boolean indirect;

    Inode(long number, FileAttributes attributes) {
        this.number = number;
        this.attributes = attributes;
    }

    boolean isDirectory() {
        return attributes.type() == FileAttributes.DIRECTORY;
    }
}
