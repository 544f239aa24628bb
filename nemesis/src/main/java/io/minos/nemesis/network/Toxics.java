package io.minos.nemesis.network;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.Toxic;
import io.minos.nemesis.threads.Daemons;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * The Toxiproxy, driven by its own Java client alone. The client has no deadlines, so each call runs on a thread of ours and is
 * given up after a while.
 */
final class Toxics implements AutoCloseable {
    /** Toxiproxy gives up a request of its own after 25 s. */
    private static final long CALL_SECONDS_MAX = 30;
    private static final int PORT_ATTEMPTS = 50;

    private final URI uri;
    private final Set<Integer> taken;
    private final ToxiproxyClient client;
    private final ExecutorService calls;

    /** @param taken ports for nobody here, though they may look free: the nodes', which start later */
    Toxics(URI uri, Set<Integer> taken) {
        if (!"http".equals(uri.getScheme()) || uri.getHost() == null) {
            throw new IllegalArgumentException("a Toxiproxy's address looks like http://127.0.0.1:8474, not: " + uri);
        }
        this.uri = uri;
        this.taken = taken;
        client = new ToxiproxyClient(uri.getHost(), uri.getPort() < 0 ? 8474 : uri.getPort());
        calls = Executors.newCachedThreadPool(Daemons.named("toxiproxy-client"));
    }

    String version() throws IOException {
        return call("version", client::version).strip();
    }

    /** A proxy at a free port of 127.0.0.1. */
    Proxy open(String name, InetSocketAddress upstream) throws IOException {
        String to = upstream.getAddress().getHostAddress() + ":" + upstream.getPort();
        for (int attempt = 1; ; attempt++) {
            String listen = "127.0.0.1:" + untaken();
            try {
                return call("open " + name, () -> client.createProxy(name, listen, to));
            } catch (IOException e) {
                boolean portTaken = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT).contains("address already in use");
                if (!portTaken || attempt == PORT_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** No outgoing connection takes it, so that a proxy that was disabled gets it again. */
    int untaken() throws IOException {
        int port;
        do {
            port = Ports.free();
        } while (taken.contains(port));
        return port;
    }

    void delete(Proxy proxy) throws IOException {
        call("delete " + proxy.getName(), () -> {
            proxy.delete();
            return proxy;
        });
    }

    void enable(Proxy proxy, boolean enabled) throws IOException {
        call((enabled ? "enable " : "disable ") + proxy.getName(), () -> {
            if (enabled) {
                proxy.enable();
            } else {
                proxy.disable();
            }
            return proxy;
        });
    }

    /** All bytes of the lane are dropped, on connections old and new, until the toxic is removed; then those connections close. */
    void blackhole(Lane lane, String toxic) throws IOException {
        Proxy proxy = lane.link().proxy();
        call("blackhole " + proxy.getName(), () -> proxy.toxics().timeout(toxic, lane.direction(), 0));
    }

    void delay(Lane lane, String toxic, long latencyMillis, long jitterMillis) throws IOException {
        Proxy proxy = lane.link().proxy();
        call("delay " + proxy.getName(), () -> proxy.toxics().latency(toxic, lane.direction(), latencyMillis).setJitter(jitterMillis));
    }

    /** @param kiloBytes a second, of each connection */
    void narrow(Lane lane, String toxic, long kiloBytes) throws IOException {
        Proxy proxy = lane.link().proxy();
        call("narrow " + proxy.getName(), () -> proxy.toxics().bandwidth(toxic, lane.direction(), kiloBytes));
    }

    /**
     * Connections of the lane end at the next byte: by a reset if they were opened while this toxic was there, asleep or not.
     *
     * @param awake whether it does so now; the toxic has to be there if not
     */
    void reset(Lane lane, String toxic, boolean awake) throws IOException {
        Proxy proxy = lane.link().proxy();
        call((awake ? "reset " : "spare ") + proxy.getName(), () -> {
            Optional<? extends Toxic> present = proxy.toxics().getAll().stream().filter(one -> one.getName().equals(toxic)).findFirst();
            if (present.isEmpty()) {
                return proxy.toxics().resetPeer(toxic, lane.direction(), 0);
            }
            present.get().setToxicity(awake ? 1 : 0);
            return present.get();
        });
    }

    void limit(Lane lane, String toxic, long bytes) throws IOException {
        Proxy proxy = lane.link().proxy();
        call("limit " + proxy.getName(), () -> proxy.toxics().limitData(toxic, lane.direction(), bytes));
    }

    /** Removes the toxic where it is there; asks, because a call that was given up may have worked all the same. */
    void removeIfThere(Lane lane, String toxic) throws IOException {
        Proxy proxy = lane.link().proxy();
        List<? extends Toxic> present = call("list toxics of " + proxy.getName(), () -> proxy.toxics().getAll());
        for (Toxic one : present) {
            if (one.getName().equals(toxic)) {
                call("remove " + toxic + " of " + proxy.getName(), () -> {
                    one.remove();
                    return one;
                });
            }
        }
    }

    interface LaneChange {
        void apply(Lane lane) throws IOException;
    }

    /**
     * Changes the links side by side, so that a fault begins and ends on all of them at about the same time. Every lane
     * is tried even if others fail. An interrupt does not end the wait, or a toxic could be added after the fault's end.
     */
    void changeAll(List<Lane> lanes, LaneChange change) throws IOException {
        Queue<IOException> failures = new ConcurrentLinkedQueue<>();
        CompletableFuture.allOf(lanes.stream().collect(Collectors.groupingBy(Lane::link)).values().stream()
                .map(ofLink -> CompletableFuture.runAsync(() -> changeEach(ofLink, change, failures), calls))
                .toArray(CompletableFuture<?>[]::new)).join();
        IOException first = failures.poll();
        if (first != null) {
            failures.forEach(first::addSuppressed);
            throw first;
        }
    }

    private static void changeEach(List<Lane> lanes, LaneChange change, Queue<IOException> failures) {
        for (Lane lane : lanes) {
            try {
                change.apply(lane);
            } catch (IOException e) {
                failures.add(e);
            }
        }
    }

    private <T> T call(String what, Callable<T> task) throws IOException {
        try {
            return calls.submit(() -> RootLocale.during(task)).get(CALL_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException("Toxiproxy at " + uri + ", " + what + ": " + e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("Toxiproxy at " + uri + ", " + what + ": no answer within " + CALL_SECONDS_MAX + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while asking Toxiproxy at " + uri + " to " + what, e);
        }
    }

    @Override
    public void close() {
        calls.shutdownNow();
    }
}
