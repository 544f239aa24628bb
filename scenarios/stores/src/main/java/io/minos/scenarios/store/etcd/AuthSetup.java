package io.minos.scenarios.store.etcd;

import io.minos.checker.history.AuthCall;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.AuthCalls;
import io.minos.client.operation.Operation;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.store.Journal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Turns authentication on in a new cluster, as {@code etcdctl auth enable} does, and logs root in at every member. */
final class AuthSetup {
    private static final Duration WITHIN = Duration.ofSeconds(60);
    private static final long REST_MILLIS = 100;

    private final long deadline = System.nanoTime() + WITHIN.toNanos();

    private AuthSetup() {}

    /** @throws IOException if the cluster does not accept a step in time */
    static void enable(EtcdNodes nodes, Journal journal) throws IOException {
        List<Member> running = nodes.running().toList();
        AuthSetup setup = new AuthSetup();
        Member first = running.get(0);
        for (AuthCall call : AuthCalls.enabling()) {
            setup.repeat(call.rpc(), () -> {
                Outcome<?> outcome = journal.perform(
                                first.name(), nodes.counted(first.operator()), Operation.request(call))
                        .join();
                if (outcome instanceof Outcome.Info) {
                    nodes.login(first.name()).attempt(first.operator()); // Authentication may be on already.
                }
                return outcome;
            });
        }
        for (Member member : running) {
            setup.repeat(
                    "root's login at " + member.name(),
                    () -> nodes.login(member.name()).attempt(member.operator()));
        }
    }

    private void repeat(String step, Supplier<Outcome<?>> attempt) throws IOException {
        while (true) {
            Optional<CallError> problem =
                    attempt.get().problem().filter(error -> !error.name().endsWith("-exists"));
            if (problem.isEmpty()) {
                return;
            } else if (System.nanoTime() - deadline > 0) {
                throw new IOException("cannot turn authentication on: " + step + " failed with " + problem.get());
            }
            Waits.sleep(REST_MILLIS);
        }
    }
}
