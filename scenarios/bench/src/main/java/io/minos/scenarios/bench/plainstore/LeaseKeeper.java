package io.minos.scenarios.bench.plainstore;

import static io.minos.scenarios.bench.plainstore.PlainJson.number;
import static io.minos.scenarios.bench.plainstore.PlainJson.string;
import static io.minos.scenarios.bench.plainstore.RequestRefused.CONFLICT;
import static io.minos.scenarios.bench.plainstore.RequestRefused.MISSING;
import static io.minos.scenarios.bench.plainstore.WriteBatch.KEY;
import static io.minos.scenarios.bench.plainstore.WriteBatch.LEASE;
import static io.minos.scenarios.bench.plainstore.WriteBatch.LOCK;
import static io.minos.scenarios.bench.plainstore.WriteBatch.OWNER;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Leases with their keys and locks. Only the primary has deadlines, and a restart gives each lease its full time. */
final class LeaseKeeper {
    private final Map<String, Long> renewedNanos = new HashMap<>();

    /** Performs a request, or passes it on if it is not about a lease. */
    void perform(Map<String, Object> request, WriteBatch batch, Map<String, Object> response) throws RequestRefused {
        String lease = LEASE + request.get("lease");
        switch (string(request.get("type"))) {
            case "lease_grant" -> response.put("lease", grant(batch, number(request.get("ttl"))));
            case "lease_renew" -> renew(batch, lease);
            case "lease_revoke" -> revoke(batch, lease);
            case "lease_put" -> attach(batch, lease, KEY + string(request.get("key")), request.get("value"));
            case "lock" -> response.put("token", lock(batch, lease, LOCK + string(request.get("lock"))));
            case "unlock" -> unlock(batch, lease, LOCK + request.get("lock"));
            default -> new DataRequest(request, batch, response).perform();
        }
    }

    void expire(WriteBatch batch) {
        long now = System.nanoTime();
        for (String lease : batch.committed.scan(LEASE)) {
            renewedNanos.putIfAbsent(lease, now);
            if (now - renewedNanos.get(lease) > TimeUnit.SECONDS.toNanos((Long) batch.get(lease))) end(batch, lease);
        }
    }

    private static Object grant(WriteBatch batch, long ttlSeconds) {
        Object id = batch.nextId();
        batch.put(LEASE + id, ttlSeconds);
        return id;
    }

    private void renew(WriteBatch batch, String lease) throws RequestRefused {
        requireAlive(batch, lease);
        renewedNanos.put(lease, System.nanoTime());
    }

    private void revoke(WriteBatch batch, String lease) throws RequestRefused {
        requireAlive(batch, lease);
        end(batch, lease);
    }

    private void end(WriteBatch batch, String lease) {
        for (String owner : batch.committed.scan(OWNER)) {
            if (lease.equals(batch.get(owner))) batch.replace(owner.substring(1), null);
        }
        batch.put(lease, null);
        renewedNanos.remove(lease);
    }

    private static void attach(WriteBatch batch, String lease, String row, Object value) throws RequestRefused {
        requireAlive(batch, lease);
        batch.put(row, value);
        batch.put(OWNER + row, lease);
    }

    private static Object lock(WriteBatch batch, String lease, String lock) throws RequestRefused {
        if (batch.get(lock) == null) attach(batch, lease, lock, batch.nextId());
        requireHolder(batch, lease, lock);
        return batch.get(lock);
    }

    private static void unlock(WriteBatch batch, String lease, String lock) throws RequestRefused {
        requireHolder(batch, lease, lock);
        batch.replace(lock, null);
    }

    private static void requireHolder(WriteBatch batch, String lease, String lock) throws RequestRefused {
        requireAlive(batch, lease);
        if (!lease.equals(batch.get(OWNER + lock))) throw new RequestRefused(CONFLICT);
    }

    private static void requireAlive(WriteBatch batch, String lease) throws RequestRefused {
        if (batch.get(lease) == null) throw new RequestRefused(MISSING);
    }
}
