package io.minos.node.wal.chronicle;

import io.minos.node.wal.NoSpaceException;
import io.minos.node.wal.WalOpenException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The log's directory, ours alone as long as this is open. syncing may be done from any thread. */
final class Directory implements Closeable {
    private static final int PAGE_BYTES = 4096;

    private final Path path;
    private final FileChannel lockFile;
    private final FileChannel entries;
    private final Durability durability;

    private Directory(Path path, FileChannel lockFile, FileChannel entries, Durability durability) {
        this.path = path;
        this.lockFile = lockFile;
        this.entries = entries;
        this.durability = durability;
    }

    static Directory lock(Path path, Durability durability) throws IOException {
        FileChannel lockFile =
                FileChannel.open(path.resolve(SegmentFiles.LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (!isLocked(lockFile)) {
                throw new WalOpenException("the WAL in " + path
                        + " is in use; stop the node that runs on it, or give this one another directory");
            }
            allocatePage(lockFile);
            return new Directory(path, lockFile, FileChannel.open(path, StandardOpenOption.READ), durability);
        } catch (IOException | RuntimeException e) {
            lockFile.close();
            throw e;
        }
    }

    /** For {@link #takesWrites}. A disk that is full already does without. */
    private static void allocatePage(FileChannel lockFile) {
        try {
            if (lockFile.size() < PAGE_BYTES) {
                lockFile.write(ByteBuffer.allocate(PAGE_BYTES), 0);
            }
        } catch (IOException full) {
            // the system's own words have to do then
        }
    }

    private static boolean isLocked(FileChannel lockFile) throws IOException {
        try {
            FileLock lock = lockFile.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException heldInThisProcess) {
            return false;
        }
    }

    Path path() {
        return path;
    }

    /**
     * Writes to where the file may have to grow. When that fails while what is allocated can still be written, the disk works, and
     * it is room that is missing, whatever the system calls it: a user's quota, a limit to the size of files.
     *
     * @param noSpace what to say then
     */
    int extend(FileChannel file, ByteBuffer bytes, long at, String noSpace) throws IOException {
        try {
            return file.write(bytes, at);
        } catch (IOException refused) {
            IOException told = NoSpace.of(refused, noSpace);
            throw told instanceof NoSpaceException || !takesWrites()
                    ? told
                    : new NoSpaceException(noSpace + " (" + refused.getMessage() + ")", refused);
        }
    }

    /** As far as a page of the lock's file shows. */
    private boolean takesWrites() {
        try {
            return lockFile.size() >= PAGE_BYTES && lockFile.write(ByteBuffer.allocate(PAGE_BYTES), 0) == PAGE_BYTES;
        } catch (IOException broken) {
            return false;
        }
    }

    /** What was created, renamed or deleted here is durable at return. */
    void sync() throws IOException {
        durability.forceEntries(entries, path);
    }

    /** The file's bytes are durable at return. */
    void sync(FileChannel file, Path name) throws IOException {
        durability.force(file, name);
    }

    @Override
    public void close() throws IOException {
        try (entries;
                lockFile) {
            // closing the file gives the lock back
        }
    }
}
