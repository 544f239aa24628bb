package io.minos.nemesis.disk.crash;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** A creation, rename, removal or change of an extended attribute, which reaches the disk wholly or not at all. */
final class EntryChange extends UnsyncedChange {
    record Name(Inode directory, String name) {}

    final Inode file;
    final boolean creates;
    /** Whether it takes the name of another file. */
    final boolean replaces;
    /** What each name refers to after the change. */
    final Map<Name, Optional<Inode>> entries;
    /** The file's extended attributes after the change, if it changes them. */
    final Optional<Map<String, String>> extended;
    /** Whether a later sync has saved the change on ext4 and XFS, although POSIX does not require it. */
    boolean journaled;

    EntryChange(DiskEvent event, Inode file, Map<Name, Optional<Inode>> entries) {
        super(event);
        this.file = file;
        this.entries = entries;
        extended = entries.isEmpty() ? Optional.of(file.cachedExtended) : Optional.empty();
        creates = event.kind() == DiskEvent.Kind.CREATE;
        replaces = entries.entrySet().stream()
                .anyMatch(entry -> entry.getValue().isPresent()
                        && entry.getKey()
                                .directory()
                                .cachedEntries
                                .containsKey(entry.getKey().name()));
    }

    /** Returns the names and the file. Two changes that share any of them reach the disk in their order. */
    Set<Object> keys() {
        Set<Object> keys = new HashSet<>(entries.keySet());
        keys.add(file);
        return keys;
    }

    /** Returns whether it needs all earlier changes of entries, without which it could cut off a part of the tree. */
    boolean followsAll() {
        return (file.isDirectory() && !creates && extended.isEmpty())
                || directories().distinct().count() > 1;
    }

    /** Returns whether POSIX requires an {@code fsync} of this file or directory to save the change. */
    boolean belongsTo(Inode synced) {
        return extended.isPresent() ? file.equals(synced) : directories().anyMatch(synced::equals);
    }

    private Stream<Inode> directories() {
        return entries.keySet().stream().map(Name::directory);
    }

    void applyTo(Function<Inode, Map<String, Inode>> directories) {
        entries.forEach((name, after) -> {
            Map<String, Inode> directory = directories.apply(name.directory());
            after.ifPresentOrElse(inode -> directory.put(name.name(), inode), () -> directory.remove(name.name()));
        });
    }

    @Override
    void commit() {
        applyTo(directory -> directory.durableEntries);
        extended.ifPresent(attributes -> file.durableExtended = attributes);
    }
}
