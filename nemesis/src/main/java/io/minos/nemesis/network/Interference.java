package io.minos.nemesis.network;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The toxics of one fault, to be taken away together. */
public final class Interference implements Disturbance {
    private static final long HELD_MILLIS = Duration.ofDays(1).toMillis();

    private final Toxics toxics;
    private final String label;
    private final List<Way> ways;
    private final List<Lane> lanes;

    Interference(Toxics toxics, String label, List<Way> ways, List<Lane> lanes) {
        this.toxics = toxics;
        this.label = label;
        this.ways = List.copyOf(ways);
        this.lanes = List.copyOf(lanes);
    }

    @Override
    public void blackhole() throws IOException {
        toxics.changeAll(lanes, lane -> toxics.blackhole(lane, toxic(lane)));
    }

    /**
     * Delivers every byte on the ways late, each way.
     *
     * @throws IOException as for {@link #blackhole}
     */
    public void delay(long latencyMillis, long jitterMillis) throws IOException {
        toxics.changeAll(lanes, lane -> toxics.delay(lane, toxic(lane), latencyMillis, jitterMillis));
    }

    /**
     * Keeps every byte on the ways, until {@link #lift} delivers them all in their order: what is sent piles up, and once a connection has much of it its sender has to wait.
     *
     * @throws IOException as for {@link #blackhole}
     */
    @Override
    public void hold() throws IOException {
        delay(HELD_MILLIS, 0); // Toxiproxy delivers at once what a latency holds when it is taken away
    }

    /**
     * Lets only so many bytes a second through on each connection, each way.
     *
     * @throws IOException as for {@link #blackhole}
     */
    public void narrow(long bytesPerSecond) throws IOException {
        toxics.changeAll(lanes, lane -> toxics.narrow(lane, toxic(lane), Math.max(1, Math.round(bytesPerSecond / 1000.0))));
    }

    /**
     * Ends every connection on which something is sent, old and new; those opened since the first call by a reset.
     *
     * @param now false: leaves them alone again
     * @throws IOException as for {@link #blackhole}
     */
    public void reset(boolean now) throws IOException {
        toxics.changeAll(lanes, lane -> toxics.reset(lane, toxic(lane), now));
    }

    /**
     * Closes each connection, old or new, once so many more bytes have passed it in one direction.
     *
     * @throws IOException as for {@link #blackhole}
     */
    public void limit(long bytes) throws IOException {
        toxics.changeAll(lanes, lane -> toxics.limit(lane, toxic(lane), bytes));
    }

    private String toxic(Lane lane) {
        return label + "_" + lane.direction().name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void lift() throws IOException {
        toxics.changeAll(lanes, lane -> toxics.removeIfThere(lane, toxic(lane)));
    }
}
