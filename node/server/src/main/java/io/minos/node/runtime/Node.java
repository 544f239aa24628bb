package io.minos.node.runtime;

import io.minos.etcd.api.Member;
import io.minos.node.apply.Command;
import io.minos.node.auth.Claim;
import io.minos.node.boot.Boot;
import io.minos.node.boot.FirstStart;
import io.minos.node.config.NodeConfig;
import io.minos.node.front.Front;
import io.minos.node.front.MembersPage;
import io.minos.node.front.V2Backend;
import io.minos.node.front.port.ClientPort;
import io.minos.node.metrics.Metrics;
import io.minos.node.outcome.EtcdError;
import io.minos.node.raft.SnapshotMark;
import io.minos.node.replica.Effects;
import io.minos.node.replica.Effects.Outcome;
import io.minos.node.replica.Event;
import io.minos.node.replica.Publication;
import io.minos.node.replica.Published;
import io.minos.node.replica.Replica;
import io.minos.node.snapshot.FileSnapshotStore;
import io.minos.node.transport.HttpPeerTransport;
import io.minos.node.transport.PeerStatus;
import io.minos.node.wal.Wal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running member: the replica in its loop, its log, its peers and its clients.
 *
 * <p>Fail-stop: when the log or the loop breaks, {@code failed} is called and nothing is acknowledged any more.
 */
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.minos.node");
    private static final Duration UPKEEP = Duration.ofMillis(500);

    private final NodeConfig config;
    private final NodeSettings settings;
    private final Consumer<Throwable> failed;
    private final AtomicBoolean ended = new AtomicBoolean();
    private final Workers workers = new Workers(this::fail);
    private final List<AutoCloseable> opened = new ArrayList<>();
    /** What two lives must not have in common comes from it. */
    private final SplittableRandom random = new SplittableRandom(new SecureRandom().nextLong());

    private final Calls calls = new Calls();
    private final Metrics metrics;
    private final PeerStats peerStats = new PeerStats();
    private final Streams streams;
    private final V2Watches v2Watches = new V2Watches(this::post);
    private volatile Loop loop;
    private WalThread walThread;
    private volatile Front front;
    private Publication publication;
    private Announcements announcements;
    /** The state holds our publication: clients are served from then on. */
    private final CompletableFuture<Void> isKnown = new CompletableFuture<>();

    private volatile boolean isServing;
    private volatile Published published;
    private volatile boolean isFounding;
    private volatile MemberIdentity self;
    private DataDirectory directory;
    private HttpPeerTransport transport;
    private boolean diskReported;

    private Node(NodeConfig config, Consumer<Throwable> failed) {
        this.config = config;
        this.settings = new NodeSettings(config);
        this.metrics = new Metrics(config.extensiveMetrics());
        this.streams = new Streams(this::post, () -> loop.isOverloaded(), metrics::eventsSent);
        this.self = new MemberIdentity(0, 0);
        this.failed = failed;
    }

    /**
     * Takes part in the cluster at return, and has its addresses. Clients are served from when the cluster knows its name and
     * where clients find it: until then they wait in their connections.
     *
     * @param failed called once, on a thread of the node's own, when it can no longer go on; with a {@link MemberRemovedException}
     *     when it is no member any more
     * @throws StartException with one line for the operator
     */
    public static Node start(NodeConfig config, Consumer<Throwable> failed) throws StartException {
        Node node = new Node(config.discovery().isPresent() ? DiscoveryStart.member(config) : config, failed);
        try {
            node.open();
            return node;
        } catch (IOException unusable) {
            node.close();
            throw new StartException(unusable.getMessage() == null ? unusable.toString() : unusable.getMessage());
        } catch (StartException | RuntimeException broken) {
            node.close();
            throw broken;
        }
    }

    private void open() throws IOException, StartException {
        NodeTls tls = NodeTls.of(config);
        Tokens tokens = config.auth().jwt().isPresent()
                ? JwtTokens.of(config.auth().jwt().get())
                : Tokens.SIMPLE;
        directory = DataDirectory.of(config);
        Optional<MemberIdentity> known = directory.identity();
        OpeningLog openingWal = OpeningLog.in(directory.wal(), settings.walBlockBytes());
        opened.add(openingWal);
        Beginning beginning = Beginning.of(config, known, openingWal, tls.peers());
        self = beginning.self();
        connect(beginning, tls); // while the log is read
        FirstStartCalls firstStart = new FirstStartCalls(
                config.name(), self.memberId(), beginning.members().keySet(), !beginning.isFounding(), transport);
        firstStart.serve(this::answerToAsker);
        Wal wal = openingWal.await();
        FileSnapshotStore snapshots = FileSnapshotStore.open(directory.snapshots());
        boolean isFirst = wal.recovered().isNew();
        if (isFirst) {
            isFounding = beginning.isFounding();
            beginning.requireAllowed(firstStart);
        }
        if (isFirst || known.isEmpty()) { // a version that did not write it had the members of the flags
            directory.claim(self);
        }
        run(
                isFirst ? Start.bootstrap(config, wal, snapshots) : Start.recover(config, self, wal, snapshots),
                isFirst,
                wal,
                snapshots,
                tls,
                tokens);
    }

    private void connect(Beginning beginning, NodeTls tls) throws IOException {
        transport = HttpPeerTransport.start(settings.transport(self, beginning.members(), tls.peers()), message -> {
            peerStats.received(message);
            post(new Event.Received(message));
        });
        opened.add(transport);
    }

    private void run(Boot boot, boolean isFirst, Wal wal, FileSnapshotStore snapshots, NodeTls tls, Tokens tokens)
            throws IOException, StartException {
        Replica replica = new Replica(
                settings.replica(self), boot.hardState(), boot.snapshot(), boot.state(), boot.log(), random.split());
        published = replica.published();
        Effects begun = replica.step(System.nanoTime(), List.of()); // applies what is known to be committed
        CorruptionCheck corruption = new CorruptionCheck(
                self, new HashCalls(transport, settings.requestTimeout()), workers.longReads, metrics);
        tellPeers();
        corruption.serve(replica.view(), replica.published());
        if (config.corruptionChecks().initial() && !isFirst) { // one that begins has nothing to compare
            corruption.initial(replica.view(), replica.published());
        }
        EffectExecutor effects = effects(wal, snapshots, boot.snapshot());
        loop = new Loop(
                replica,
                settings.tickNanos(),
                (step, nanos) -> {
                    metrics.stepped(step.applied(), nanos);
                    carryOut(step, replica, effects);
                },
                this::fail);
        ReplicaCalls ways = ways();
        NodeBackend backend = new NodeBackend(
                config,
                ways,
                streams,
                () -> published,
                new LeaderCalls(transport, settings.requestTimeout()),
                metrics,
                new Passwords(config.auth().bcryptCost(), workers.passwords),
                tokens,
                random.split());
        backend.serveFollowers();
        observe();
        publication = new Publication(
                self.memberId(),
                config.name(),
                config.advertiseClientUrls().stream().map(URI::toString).toList());
        announcements = new Announcements(publication, settings.requestTimeout());
        carryOut(begun, replica, effects);
        walThread.start();
        loop.start();
        corruption.serve(ways);
        front = ClientPort.bind(
                new Front.Options(
                        config.listenClientUrls(),
                        config.listenMetricsUrls(),
                        config.requestBytesMax(),
                        config.electionTimeout(),
                        config.clientConnections(),
                        tls.clients()),
                backend,
                v2(),
                config.corsOrigins());
        metrics.observe(front);
        opened.add(streams::endAll);
        isKnown.thenRunAsync(this::serve, serving -> workers.once("serve", serving));
        upkeep(wal, corruption, ways);
    }

    /** Who the members are, for those that ask. */
    private void tellPeers() {
        transport.members(MemberTables.peerUrls(published.members().values()), published.removedMembers());
        transport.describe(() -> Optional.of(published)
                .filter(now -> !now.removed() && !now.members().isEmpty())
                .map(now -> MemberTables.of(self, now).toByteString()));
        transport.show(() -> Optional.of(published)
                .filter(now -> !now.members().isEmpty())
                .map(now -> MembersPage.json(now.members().values())));
    }

    private EffectExecutor effects(Wal wal, FileSnapshotStore snapshots, SnapshotMark base) throws StartException {
        SnapshotWork snapshotWork = new SnapshotWork(
                config.name(), self.memberId(), snapshots, transport, workers.snapshots, this::post, metrics);
        Consumer<SnapshotMark> prune = mark -> snapshotWork.prune(mark, config.snapshotsMax());
        if (settings.retainsExtraFiles()) {
            prune = prune.andThen(new FileRetention(config, snapshots, base, settings.walBlockBytes()).start(workers));
        }
        walThread = new WalThread(wal, transport, this::post, prune, this::fail, metrics);
        Heartbeats heartbeats =
                new Heartbeats(config.heartbeatInterval().multipliedBy(2).toNanos(), metrics::heartbeatLate);
        return new EffectExecutor(
                config.name(), transport, peerStats, heartbeats, walThread, snapshotWork, deliveries());
    }

    /** Watch events have a thread of their own, so that a write does not wait for a thousand watchers of its key. */
    private Consumer<Effects> deliveries() {
        return new Deliveries(
                        workers.replies,
                        step -> step.replies().size() + step.v2Watches().size(),
                        guarded(step -> {
                            calls.complete(step.replies());
                            v2Watches.tell(step.v2Watches());
                        }))
                .andThen(new Deliveries(
                        workers.events, step -> step.watches().size(), guarded(step -> streams.send(step.watches()))));
    }

    private Consumer<Effects> guarded(Consumer<Effects> deliver) {
        return step -> {
            try {
                deliver.accept(step);
            } catch (Throwable broken) {
                fail(broken);
            }
        };
    }

    private ReplicaCalls ways() {
        return new ReplicaCalls(
                new ReplicaCalls.Shared(
                        calls,
                        Admission.ofThisProcess(),
                        this::post,
                        config.requestBytesMax(),
                        workers.longReads,
                        metrics,
                        () -> isLearner(published)),
                Claim.NOBODY);
    }

    private void observe() {
        Milestones.quota(config, settings.quota());
        metrics.observe(() -> published, settings.quota().bytes());
        metrics.peers().observe(self.memberId(), transport::status, transport::receivedBytes);
    }

    private Optional<V2Backend> v2() {
        return config.enableV2()
                ? Optional.of(new V2Service(
                        config,
                        self.clusterId(),
                        calls,
                        this::post,
                        v2Watches,
                        () -> published,
                        workers.longReads,
                        peerStats,
                        new Passwords(Passwords.V2_COST, workers.passwords)))
                : Optional.empty();
    }

    private void serve() {
        Front bound = front;
        if (bound == null) {
            return; // closed meanwhile
        }
        Milestones.published(config, self);
        try {
            bound.serve();
            isServing = true;
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
        Milestones.serves(config, self);
    }

    /** See {@link FirstStart}. No answer while the data is still being read. */
    private CompletableFuture<FirstStart.Answer> answerToAsker(long asker) {
        Published now = published;
        if (now == null) {
            return isFounding
                    ? CompletableFuture.completedFuture(FirstStart.Answer.NOTHING_YET)
                    : CompletableFuture.failedFuture(new IllegalStateException("starting"));
        }
        return FirstStart.atOnce(now, asker)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> {
                    Calls.Opened read = calls.open();
                    post(new Event.Read(read.number()));
                    return read.outcome().thenApply(outcome -> {
                        if (outcome instanceof Outcome.Granted) {
                            return FirstStart.afterReading(published, asker);
                        }
                        throw new IllegalStateException("cannot read: " + outcome);
                    });
                });
    }

    /** What peers send before the loop is there is as lost as anything on a network may be. */
    private void post(Event event) {
        Loop running = loop;
        if (running != null) {
            running.post(event);
        }
    }

    /** Whatever thread of ours breaks, the node does; once, and not for what goes wrong while it ends anyway. */
    private void fail(Throwable broken) {
        if (ended.compareAndSet(false, true)) {
            failed.accept(broken);
        } else {
            LOG.warn("{} is ending, and: {}", config.name(), broken.toString());
        }
    }

    /** What is published is as new as any reply that follows from it. */
    private void carryOut(Effects step, Replica replica, EffectExecutor effects) {
        Published before = published;
        published = replica.published();
        if (published.raft().leader() != before.raft().leader()
                && published.raft().leader() != 0) {
            metrics.leaderChanged();
            peerStats.leaderChanged();
        }
        effects.accept(step);
        if (!isKnown.isDone() && publication.stands(published)) {
            isKnown.complete(null);
        }
        for (Command command : announcements.due(published, replica.clusterVersion(), System.nanoTime())) {
            post(new Event.Propose(calls.open().number(), command));
        }
        if (published.members() != before.members() || published.removedMembers() != before.removedMembers()) {
            transport.members(MemberTables.peerUrls(published.members().values()), published.removedMembers());
        }
        if (published.removed() && !before.removed()) {
            removed();
        }
    }

    /** What was answered in the same step is on its way. */
    private void removed() {
        try {
            directory.markRemoved(self);
        } catch (IOException failed) {
            LOG.warn("{} could not note that it has been removed: {}", config.name(), failed.getMessage());
        }
        fail(new MemberRemovedException(self));
    }

    // ------------------------------------------------------------------ upkeep

    /** Schedules the periodic tasks: the report of free disk space, the v2 clock, peer probes and corruption checks. */
    private void upkeep(Wal wal, CorruptionCheck corruption, ReplicaCalls ways) {
        workers.every("upkeep", Duration.ZERO, UPKEEP, () -> {
            reportDisk(wal);
            post(new Event.V2Clock(
                    V2Service.unixNanos())); // a leader that has --enable-v2 off expires what the others see
        });
        PeerProbe probe = new PeerProbe(transport, metrics.peers());
        workers.every("probe", Duration.ZERO, PeerProbe.INTERVAL, () -> probe.probe(others()));
        Duration interval = config.corruptionChecks().interval();
        if (!interval.isZero()) {
            workers.every(
                    "corruption-check", interval, interval, () -> corruption.check(() -> published, ways, this::post));
        }
    }

    private void reportDisk(Wal wal) {
        boolean enough = wal.hasReserve();
        if (enough == diskReported) {
            LOG.warn(
                    "{} {}",
                    config.name(),
                    enough
                            ? "the disk has room again for the next segment of the log"
                            : "the disk has no room for the next segment of the log");
        }
        diskReported = !enough;
        post(new Event.DiskSpace(enough));
    }

    private Collection<Long> others() {
        return published.members().keySet().stream()
                .filter(member -> member != self.memberId())
                .toList();
    }

    private static boolean isLearner(Published now) {
        return now.members()
                .getOrDefault(now.stamp().memberId(), Member.getDefaultInstance())
                .getIsLearner();
    }

    // ------------------------------------------------------------------ the end

    /** Clients are served, and there is a leader: etcd's ready. */
    public boolean isReady() {
        return isServing && published.raft().leader() != 0;
    }

    /** For tests and tools: the state at the last step. */
    public Published published() {
        return published;
    }

    /** Likewise: each lane to each peer. */
    List<PeerStatus> peers() {
        return transport.status();
    }

    public Front front() {
        return front;
    }

    /** Hands over leadership, answers what can still be answered, and closes the log. Idempotent. */
    @Override
    public void close() {
        ended.set(true);
        if (front != null) {
            front.close();
            front = null;
        }
        try {
            if (loop != null && loop.isAlive()) {
                stepAside();
                loop.shutDown();
            }
            if (walThread != null) {
                walThread.shutDown();
                walThread = null;
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        calls.abandon(new Outcome.Refused(EtcdError.STOPPED));
        workers.close();
        closeOpened();
    }

    private void stepAside() throws InterruptedException {
        if (published.raft().leader() == self.memberId()
                && published.raft().membership().voters().size() > 1) {
            loop.post(new Event.StepAside());
            long deadline = System.nanoTime() + config.electionTimeout().toNanos();
            while (published.raft().leader() == self.memberId() && System.nanoTime() < deadline) {
                Thread.sleep(5);
            }
        }
    }

    private void closeOpened() {
        for (int i = opened.size() - 1; i >= 0; i--) {
            try {
                opened.get(i).close();
            } catch (Exception failed) {
                LOG.warn("{} could not close cleanly: {}", config.name(), failed.toString());
            }
        }
        opened.clear();
    }
}
