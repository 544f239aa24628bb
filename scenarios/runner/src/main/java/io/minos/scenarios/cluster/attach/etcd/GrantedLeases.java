package io.minos.scenarios.cluster.attach.etcd;

import com.google.protobuf.Message;
import io.minos.client.CallError;
import io.minos.client.Endpoint;
import io.minos.client.Rpc;
import io.minos.etcd.api.LeaseGrantRequest;
import io.minos.etcd.api.LeaseKeepAliveRequest;
import io.minos.etcd.api.LeaseRevokeRequest;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The leases that the workloads may still hold, by their ids in the run's namespace. Thread-safe. */
final class GrantedLeases {
    /** Elections renew all leases. After this time a lease is forgotten, or a long run would revoke thousands. */
    private static final long OVERDUE_SECONDS = 120;

    private record Term(long seconds, long sinceNanos) {
        boolean isLongOver() {
            return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - sinceNanos) - OVERDUE_SECONDS > seconds;
        }
    }

    private final Map<Long, Term> terms = new ConcurrentHashMap<>();
    private final long base;

    /** @param base the id on the wire of the namespace's lease 0 */
    GrantedLeases(long base) {
        this.base = base;
    }

    /** Takes each request as it goes on the wire, since one without a response may take effect too. */
    void observe(Message request) {
        if (request instanceof LeaseGrantRequest grant) {
            terms.values().removeIf(Term::isLongOver);
            terms.put(grant.getID() - base, new Term(grant.getTTL(), System.nanoTime()));
        } else if (request instanceof LeaseKeepAliveRequest alive) {
            terms.computeIfPresent(alive.getID() - base, (id, term) -> new Term(term.seconds(), System.nanoTime()));
        }
    }

    /** Revokes them through an endpoint of the namespace, and returns the first error. */
    Optional<CallError> revoke(Endpoint guest) {
        for (long id : new TreeSet<>(terms.keySet())) {
            Optional<CallError> problem = guest.call(
                            Rpc.LEASE_REVOKE,
                            LeaseRevokeRequest.newBuilder().setID(id).build())
                    .join()
                    .problem()
                    .filter(error -> !error.name().equals("lease-not-found"));
            if (problem.isPresent()) {
                return problem;
            }
            terms.remove(id);
        }
        return Optional.empty();
    }
}
