package io.minos.scenarios.run.maelstrom.workload;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * {@code txn-list-append} and {@code txn-rw-register}: transactions over a few keys at a time. No value is written twice.
 *
 * @param model that judges them
 * @param writes what puts a value into a key: {@code append} or {@code w}
 */
record Transactions(String model, String writes, ActiveKeys keys, int partsMax, AtomicInteger written)
        implements Workload {
    private static final int KEYS = 3;
    /** Lists are read whole, so that a key gets no more. */
    private static final int WRITES_PER_KEY = 40;

    private static final String TXN = "txn";

    static Transactions of(String model, String writes, WorkloadOptions options) {
        return new Transactions(
                model, writes, options.keys(KEYS, WRITES_PER_KEY), options.txnLengthMax(), new AtomicInteger());
    }

    /** A transaction may read what it has written, and write a key twice. */
    @Override
    public Talk talk(SplittableRandom random) {
        return () -> {
            ObjectNode body = Workload.body(TXN);
            ArrayNode parts = body.putArray(TXN);
            for (int i = random.nextInt(partsMax) + 1; i > 0; i--) {
                if (written.get() > 0 && random.nextBoolean()) {
                    parts.addArray().add("r").add(keys.toRead(random)).addNull();
                } else {
                    parts.addArray().add(writes).add(keys.toWrite(random)).add(written.incrementAndGet());
                }
            }
            return request(body);
        };
    }

    @Override
    public Request request(ObjectNode body) {
        return new Request(body, TXN, Data.of(body.path(TXN)), response -> Data.list(Data.field(response, TXN), TXN));
    }
}
