package io.minos.scenarios.store;

import io.minos.checker.history.Event;
import io.minos.checker.history.WatchStream;
import io.minos.client.CallError;
import io.minos.client.CallFailedException;
import io.minos.client.WatchEnd;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchedStream;
import io.minos.nemesis.threads.Daemons;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The watch of a prefix in a store without etcd's protocol. It opens in the background, and passes responses to the
 * sink one at a time, with nothing after the end. Thread-safe.
 */
public final class PrefixWatch implements WatchedStream {
    /** Opens the store's own watch. It may block. */
    public interface Opener {
        /** @throws Exception the watch ends as broken */
        void open(PrefixWatch watch) throws Exception;
    }

    private final String name;
    private final WatchSink sink;
    private final CompletableFuture<WatchEnd> ended = new CompletableFuture<>();

    private PrefixWatch(String name, WatchSink sink) {
        this.name = name;
        this.sink = sink;
    }

    /** @param name the stream's name in the history */
    public static PrefixWatch open(String name, WatchSink sink, Opener opener) {
        var watch = new PrefixWatch(name, sink);
        inBackground(() -> {
            try {
                opener.open(watch);
            } catch (CallFailedException e) {
                watch.broken(e.error());
            } catch (Exception e) {
                watch.broken(new CallError("no-watch", false, e.toString()));
            }
        });
        return watch;
    }

    /** Runs a task that may block on a daemon thread of its own. */
    public static void inBackground(Runnable task) {
        Daemons.start("store-client", task);
    }

    /** Releases something in the background when the watch has ended, which may be now. */
    public void afterEnd(Runnable release) {
        ended.thenRun(() -> inBackground(release));
    }

    /** @param revision after which a watch from now on begins; 0 if the watch names its start */
    public void created(long revision) {
        send(new WatchStream.Message(name, revision, true, false, 0, "", false, List.of()));
    }

    /** @param events at least one, in the order in which they arrived */
    public void events(List<WatchStream.WatchEvent> events) {
        long revision = events.stream()
                .mapToLong(WatchStream.WatchEvent::revision)
                .max()
                .orElseThrow();
        send(new WatchStream.Message(name, revision, false, false, 0, "", false, events));
    }

    /** Reports that the store claims to have sent every event up to this revision. */
    public void progress(long revision) {
        send(new WatchStream.Message(name, revision, false, false, 0, "", true, List.of()));
    }

    /** Ends the watch because the store no longer has the events before this revision. */
    public synchronized void compacted(long oldestRevision) {
        send(new WatchStream.Message(name, 0, false, true, oldestRevision, "", false, List.of()));
        finished();
    }

    /** Reports that the server has ended the stream properly. */
    public void finished() {
        end(new WatchEnd.Finished());
    }

    public void broken(CallError error) {
        end(new WatchEnd.Broken(error));
    }

    @Override
    public void close() {
        end(new WatchEnd.Closed());
    }

    private synchronized void send(WatchStream.Message response) {
        if (!ended.isDone()) {
            sink.response(response, new Event.Facts(response.revision(), 0, null));
        }
    }

    private synchronized void end(WatchEnd end) {
        if (ended.complete(end)) {
            sink.end(end);
        }
    }
}
