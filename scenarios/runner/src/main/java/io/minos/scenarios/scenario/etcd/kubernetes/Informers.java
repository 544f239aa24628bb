package io.minos.scenarios.scenario.etcd.kubernetes;

import io.minos.checker.history.Event;
import io.minos.checker.history.WatchStream;
import io.minos.client.Outcome;
import io.minos.client.WatchEnd;
import io.minos.client.operation.Answer;
import io.minos.client.operation.KubernetesRequests;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.WatchOptions;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The watch caches of kube-apiserver. Each lists a resource page by page, watches it from the list's revision, resumes
 * at another node when its stream ends, and lists again when its revision has been compacted. Every other one drops its
 * stream now and then and stays away, so that this also happens without faults. Only the driver's tasks may call it.
 */
public final class Informers {
    private static final int PAGE = 4;
    private static final Duration REST = Duration.ofMillis(200);
    private static final int CONNECTED_MILLIS_MAX = 3_000;
    private static final int AWAY_MILLIS_MAX = 4_000;

    /** Connects the informers to a real or a simulated cluster, and to its clock. */
    public interface Driver {
        /** Connects to a node. The numbers grow, and go round the nodes. */
        RecordedStore connect(int node);

        /** Returns a process that the history does not have yet. */
        String process();

        /** Runs the task later. Tasks run one at a time, and those without a delay in the order of these calls. */
        void after(Duration delay, Runnable task);
    }

    private final Driver driver;
    private final RandomGenerator random;
    private final List<Informer> informers = new ArrayList<>();
    private int streams;
    private int underWay;
    private boolean stopped;

    /** Creates the informers, which begin with the driver's next tasks. */
    public Informers(int count, Driver driver, RandomGenerator random) {
        this.driver = driver;
        this.random = random;
        for (int i = 0; i < count; i++) {
            informers.add(new Informer(Registry.RESOURCES.get(i / 2 % Registry.RESOURCES.size()), i, i % 2 == 1));
        }
        informers.forEach(informer -> driver.after(Duration.ZERO, informer::list));
    }

    /** Closes the streams, and sends nothing more. */
    public void stop() {
        stopped = true;
        informers.forEach(Informer::disconnect);
    }

    /** Returns whether the history has the end of every request and stream. */
    public boolean areIdle() {
        return underWay == 0;
    }

    private final class Informer {
        private final String resource;
        private final boolean staysAway;
        private int node;
        /** The informer has seen all changes up to this revision; 0 if it must list. */
        private long revision;

        private @Nullable WatchedStream stream;
        private Duration rest = REST;

        Informer(String resource, int node, boolean staysAway) {
            this.resource = resource;
            this.node = node;
            this.staysAway = staysAway;
        }

        void list() {
            request(Registry.call(KubernetesRequests.list(resource, resource, PAGE, 0)));
        }

        private void request(Operation page) {
            if (!stopped) {
                underWay++;
                driver.connect(node)
                        .perform(driver.process(), page)
                        .thenAccept(outcome -> driver.after(Duration.ZERO, () -> listed(outcome)));
            }
        }

        private void listed(Outcome<Answer> outcome) {
            underWay--;
            if (outcome instanceof Outcome.Ok<Answer> page) {
                Registry.nextPage(page.value()).ifPresentOrElse(this::request, () -> {
                    revision = Registry.listRevision(page.value());
                    watch();
                });
            } else {
                node++;
                driver.after(REST, this::list);
            }
        }

        private void watch() {
            if (stopped) {
                return;
            }
            underWay++;
            WatchedStream opened = driver.connect(node)
                    .watch(
                            driver.process(),
                            "informer-" + streams++,
                            new WatchSpec(resource, revision + 1, true, false, WatchOptions.wholePrefix(true)),
                            new Sink());
            stream = opened;
            if (staysAway) {
                driver.after(Duration.ofMillis(1 + random.nextInt(CONNECTED_MILLIS_MAX)), () -> leave(opened));
            }
        }

        private void leave(WatchedStream opened) {
            if (opened.equals(stream)) {
                rest = Duration.ofMillis(random.nextInt(AWAY_MILLIS_MAX));
                disconnect();
            }
        }

        void disconnect() {
            if (stream != null) {
                stream.close();
                stream = null;
            }
        }

        /** It resumes as etcd's client does: after the last event, or after the revision of a progress notification. */
        private void received(WatchStream.Message response) {
            if (response.compactRevision() > 0) {
                revision = 0;
            } else if (!response.events().isEmpty()) {
                revision = response.events().get(response.events().size() - 1).revision();
            } else if (response.progress()) {
                revision = Math.max(revision, response.revision());
            }
            if (response.canceled()) {
                disconnect();
            }
        }

        private void ended() {
            underWay--;
            stream = null;
            node++;
            driver.after(rest, revision == 0 ? this::list : this::watch);
            rest = REST;
        }

        private final class Sink implements WatchSink {
            @Override
            public void response(WatchStream.Message response, Event.Facts facts) {
                driver.after(Duration.ZERO, () -> received(response));
            }

            @Override
            public void end(WatchEnd end) {
                driver.after(Duration.ZERO, Informer.this::ended);
            }
        }
    }
}
