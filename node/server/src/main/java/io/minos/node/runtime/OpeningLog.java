package io.minos.node.runtime;

import io.minos.node.wal.Wal;
import io.minos.node.wal.chronicle.ChronicleWal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** The write-ahead log, opened on a thread of its own while the rest of the start goes on. */
final class OpeningLog implements AutoCloseable {
    private final CompletableFuture<Wal> opening = new CompletableFuture<>();

    private OpeningLog() {}

    static OpeningLog in(Path directory, long blockBytes) {
        OpeningLog log = new OpeningLog();
        Thread thread = new Thread(
                () -> {
                    try {
                        log.opening.complete(ChronicleWal.open(directory, blockBytes));
                    } catch (Throwable failed) {
                        log.opening.completeExceptionally(failed);
                    }
                },
                "open");
        thread.setDaemon(true);
        thread.start();
        return log;
    }

    Wal await() throws IOException {
        try {
            return opening.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IOException(failed.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while opening the log", interrupted);
        }
    }

    /** Also when something else of the start fails meanwhile. */
    @Override
    public void close() throws IOException {
        Optional<Wal> wal =
                opening.handle((opened, failed) -> Optional.ofNullable(opened)).join();
        if (wal.isPresent()) {
            wal.get().close();
        }
    }
}
