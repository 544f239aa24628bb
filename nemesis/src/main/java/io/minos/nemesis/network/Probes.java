package io.minos.nemesis.network;

import io.minos.nemesis.network.relay.EventLoop;
import io.minos.nemesis.network.relay.Wire;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Connections of our own through a link's Toxiproxy proxy, which its outlet answers: they show whether a link lets bytes through,
 * and how late, whatever the nodes do at that time. State belongs to the loop's thread.
 */
final class Probes {
    static final int BYTES_MIN = Outlet.HEADER_BYTES;

    private final EventLoop loop;
    private final Map<Long, Probe> underWay = new HashMap<>();
    private long made;

    Probes(EventLoop loop) {
        this.loop = loop;
    }

    private static final class Probe {
        final int bytes;
        final long sentNanos;
        long arrivedNanos = -1;
        long returnedNanos = -1;
        boolean reset;

        Probe(int bytes, long sentNanos) {
            this.bytes = bytes;
            this.sentNanos = sentNanos;
        }
    }

    /** At the outlet: reads it to its end and sends as much back; the prober hangs up. */
    void answer(Wire wire, long id, byte[] first) {
        Probe probe = underWay.get(id);
        if (probe == null) {
            wire.close(); // nobody waits for it any more
            return;
        }
        Whole whole = new Whole(probe.bytes, () -> {
            probe.arrivedNanos = loop.nowNanos();
            wire.write(ByteBuffer.allocate(probe.bytes));
        }, wire::close);
        wire.readBy(whole);
        wire.wantRead(true);
        whole.received(first);
    }

    /**
     * Probes these links at the same time; returns when all have answered or the deadline is over. For any thread but the loop's.
     *
     * @param bytes of each probe, and of the answer
     */
    List<Passage> run(List<Link> links, int bytes, Duration deadline) throws IOException {
        List<CompletableFuture<Passage>> answers = new ArrayList<>();
        for (Link link : links) {
            CompletableFuture<Passage> answer = new CompletableFuture<>();
            answers.add(answer);
            loop.run(() -> send(link, Math.max(BYTES_MIN, bytes), deadline, answer));
        }
        List<Passage> passages = new ArrayList<>();
        for (CompletableFuture<Passage> answer : answers) {
            passages.add(await(answer, deadline.plusSeconds(30)));
        }
        return passages;
    }

    private static Passage await(CompletableFuture<Passage> answer, Duration deadline) throws IOException {
        try {
            return answer.get(deadline.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while probing", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("a probe got lost: " + e, e);
        }
    }

    private void send(Link link, int bytes, Duration deadline, CompletableFuture<Passage> answer) {
        long id = made++;
        Probe probe = new Probe(bytes, loop.nowNanos());
        underWay.put(id, probe);
        Wire[] wire = new Wire[1];
        Runnable finish = () -> {
            if (underWay.remove(id) != null) {
                if (wire[0] != null) {
                    wire[0].close();
                }
                answer.complete(passage(link, probe));
            }
        };
        loop.at(probe.sentNanos + deadline.toNanos(), finish);
        loop.connect(link.entry(), connected -> {
            wire[0] = connected;
            if (!underWay.containsKey(id)) {
                connected.close();
                return;
            }
            connected.readBy(new Whole(bytes, () -> {
                probe.returnedNanos = loop.nowNanos();
                finish.run();
            }, finish) {
                @Override
                public void sourceBroke() {
                    probe.reset = true;
                    finish.run();
                }
            });
            connected.wantRead(true);
            connected.write(Outlet.probe(id, bytes));
        }, failure -> finish.run());
    }

    private static Passage passage(Link link, Probe probe) {
        long up = probe.arrivedNanos < 0 ? -1 : probe.arrivedNanos - probe.sentNanos;
        long down = probe.returnedNanos < 0 ? -1 : probe.returnedNanos - probe.arrivedNanos;
        return new Passage(link.from(), link.to(), up, down, probe.reset);
    }

    /** Waits for so many bytes. */
    private static class Whole implements Wire.Reader {
        private final Runnable come;
        private final Runnable ended;
        private int missing;

        /** @param ended cut off, whether they had all come or not */
        Whole(int bytes, Runnable come, Runnable ended) {
            this.missing = bytes;
            this.come = come;
            this.ended = ended;
        }

        @Override
        public void received(byte[] bytes) {
            missing -= bytes.length;
            if (missing == 0) {
                come.run();
            }
        }

        @Override
        public void sourceEnded() {
            ended.run();
        }
    }
}
