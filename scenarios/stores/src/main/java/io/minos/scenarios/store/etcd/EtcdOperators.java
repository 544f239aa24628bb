package io.minos.scenarios.store.etcd;

import com.google.protobuf.ByteString;
import io.minos.checker.history.Action;
import io.minos.checker.rule.revision.Compactions;
import io.minos.client.EtcdClient;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.etcd.api.KeyValue;
import io.minos.etcd.api.MoveLeaderRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RangeResponse;
import io.minos.etcd.api.StatusRequest;
import io.minos.etcd.api.StatusResponse;
import io.minos.nemesis.fault.Contents;
import io.minos.nemesis.fault.Operators;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** What etcd's operators do while clients write, by the calls that {@code etcdctl} makes. */
record EtcdOperators(EtcdNodes nodes, Operator operator) implements Operators, CompactionProof.Members {
    /** A key that nobody writes. */
    private static final String READ = Compactions.PROBED_KEY;
    /** As the start of a range and as its end. */
    private static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);
    /** The load may take up less than this while a database is defragmented. */
    private static final long FREE_BYTES_MIN = 4 << 20;

    private static final int VALUE_BYTES_SHOWN = 40;

    @Override
    public String handOver(String leader, String next) throws IOException {
        var request =
                MoveLeaderRequest.newBuilder().setTargetID(nodes.memberId(next)).build();
        ok("move-leader", nodes.member(leader).operator().await(Rpc.MOVE_LEADER, request));
        return "move-leader was answered";
    }

    @Override
    public String compact(String node, long keep) throws IOException {
        long latest = newestRevision(node);
        long revision = latest - keep;
        if (revision < 2) {
            throw new IOException("there are no more than " + keep + " revisions yet, and all of them are kept");
        }
        ok("compact", operator.ask(node, Operation.request(new Action.Compact(revision))));
        new CompactionProof(this).require(node, revision, latest);
        return "compacted at revision " + revision;
    }

    @Override
    public List<String> running() {
        return nodes.running().map(Member::name).toList();
    }

    @Override
    public long newestRevision(String node) throws IOException {
        return status(node).getHeader().getRevision();
    }

    @Override
    public Outcome<Answer> readAt(String node, long revision) {
        return operator.ask(node, Operation.request(new Action.ReadAt(READ, revision, false)));
    }

    @Override
    public String beginDowngrade(String node) throws IOException {
        return new Downgrades(nodes).begin(node, status(node).getVersion());
    }

    @Override
    public void cancelDowngrade() throws IOException {
        new Downgrades(nodes).cancel();
    }

    @Override
    public String defragment(String node) throws IOException {
        StatusResponse before = status(node);
        long startNanos = System.nanoTime();
        ok("defragment", operator.ask(node, Operation.request(new Action.Administration.Defragment())));
        long millis = (System.nanoTime() - startNanos) / 1_000_000;
        long after = status(node).getDbSize();
        long free = before.getDbSizeInUse() == 0 ? 0 : before.getDbSize() - before.getDbSizeInUse();
        if (free > Math.max(FREE_BYTES_MIN, before.getDbSize() / 2) && after >= before.getDbSize()) {
            throw new IOException(
                    node + " answered that it is defragmented, and freed none of its " + free + " free bytes");
        }
        return String.format(Locale.ROOT, "%d bytes → %d bytes, in %d ms", before.getDbSize(), after, millis);
    }

    @Override
    public String snapshot(String node) throws IOException {
        return Snapshot.bytes(nodes.grpc(node, Snapshot.TIMEOUT), OutputStream.nullOutputStream())
                + " bytes, as their hash says";
    }

    @Override
    public void backUp(String node, Path file) throws IOException {
        try (OutputStream copy = Files.newOutputStream(file)) {
            Snapshot.bytes(nodes.grpc(node, Snapshot.TIMEOUT), copy);
        }
    }

    /** In one answer: between pages the load might compact the revision away. */
    @Override
    public Contents contents(String node, long revision) throws IOException {
        EtcdClient member = nodes.member(node).operator();
        RangeRequest.Builder everything =
                RangeRequest.newBuilder().setKey(ALL_KEYS).setRangeEnd(ALL_KEYS);
        RangeResponse answer = ok("range", member.await(Rpc.RANGE, everything.build()));
        long latest = answer.getHeader().getRevision();
        if (revision < latest) {
            answer = ok(
                    "range at revision " + revision,
                    member.await(Rpc.RANGE, everything.setRevision(revision).build()));
        }
        return new Contents(
                Math.min(revision, latest),
                answer.getKvsList().stream()
                        .collect(Collectors.toMap(kv -> kv.getKey().toStringUtf8(), EtcdOperators::words)));
    }

    private static String words(KeyValue kv) {
        ByteString value = kv.getValue();
        String shown = value.size() <= VALUE_BYTES_SHOWN
                ? value.toStringUtf8()
                : value.size() + " bytes with the hash " + Integer.toHexString(value.hashCode());
        return shown + " (create " + kv.getCreateRevision() + ", mod " + kv.getModRevision() + ", version "
                + kv.getVersion() + ", lease " + kv.getLease() + ")";
    }

    @Override
    public URI failpoints(String node) {
        return EtcdProgram.failpoints(URI.create(nodes.member(node).url()));
    }

    private StatusResponse status(String node) throws IOException {
        return ok("status", nodes.member(node).operator().await(Rpc.STATUS, StatusRequest.getDefaultInstance()));
    }

    private static <T> T ok(String what, Outcome<T> outcome) throws IOException {
        if (outcome.problem().isPresent()) {
            throw new IOException(what + ": " + outcome.problem().get());
        }
        return outcome.orElseThrow();
    }
}
