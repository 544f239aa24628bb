package io.minos.scenarios.store.etcd;

import io.minos.client.CallError;
import io.minos.client.Rpc;
import io.minos.etcd.api.DowngradeRequest;
import io.minos.etcd.api.DowngradeRequest.DowngradeAction;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Begins and cancels a downgrade, as {@code etcdctl downgrade enable} and {@code cancel} do. */
record Downgrades(EtcdNodes nodes) {
    /** The leader decides the cluster's version every 4 s (server.go, monitorVersionInterval). */
    private static final Duration LOWERED_WITHIN = Duration.ofSeconds(8);

    private static final Duration CANCELED_WITHIN = Duration.ofSeconds(20);
    private static final long POLL_MILLIS = 200;

    String begin(String node, String version) throws IOException {
        String lower = "3." + (Takeover.minor(version) - 1);
        Member member = nodes.member(node);
        Optional<CallError> error = send(member, DowngradeAction.ENABLE, lower);
        if (error.isPresent()) {
            throw new IOException("the downgrade to " + lower + " was not enabled: " + error.get());
        }
        Deadline deadline = Deadline.after(LOWERED_WITHIN);
        while (!member.status().page("/version").join().contains("\"etcdcluster\":\"" + lower + ".")) {
            if (deadline.hasPassed() || !Deadline.pause(POLL_MILLIS)) {
                throw new IOException("the downgrade is enabled, but the cluster does not work as " + lower);
            }
        }
        return "the cluster works as etcd " + lower;
    }

    /** etcd answers a cancellation with OK even if it has failed, so a status must show that none goes on. */
    void cancel() throws IOException {
        Deadline deadline = Deadline.after(CANCELED_WITHIN);
        do {
            for (Member member : nodes.running().toList()) {
                if (!deadline.hasPassed() && nodes.serves(member.name()) && cancelsAt(member)) {
                    return;
                }
            }
        } while (!deadline.hasPassed() && Deadline.pause(POLL_MILLIS));
        throw new IOException("no member canceled the downgrade within " + CANCELED_WITHIN.toSeconds() + " s");
    }

    private static boolean cancelsAt(Member member) {
        return send(member, DowngradeAction.CANCEL, "").isEmpty()
                && member.status()
                        .status()
                        .success()
                        .filter(status -> !status.getDowngradeInfo().getEnabled())
                        .isPresent();
    }

    private static Optional<CallError> send(Member member, DowngradeAction action, String version) {
        var request = DowngradeRequest.newBuilder()
                .setAction(action)
                .setVersion(version)
                .build();
        return member.operator().await(Rpc.DOWNGRADE, request).problem();
    }
}
