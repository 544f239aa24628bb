package io.minos.node.runtime;

import io.minos.node.boot.FirstStart.Decision;
import io.minos.node.config.NodeConfig;
import io.minos.node.tls.Tls;
import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Who a member is when it starts, and whether it may begin: as its data directory, its flags and its peers say. */
final class Beginning {
    private final NodeConfig config;
    private final Optional<MemberIdentity> known;
    private final Optional<Joining> joining;
    private final MemberIdentity self;

    private Beginning(NodeConfig config, Optional<MemberIdentity> known, Optional<Joining> joining) {
        this.config = config;
        this.known = known;
        this.joining = joining;
        this.self = joining.map(Joining::self).or(() -> known).orElseGet(() -> MemberIdentity.ofNewCluster(config));
    }

    /**
     * Asks the cluster that it joins, if it does.
     *
     * @param known as the data directory says
     */
    static Beginning of(NodeConfig config, Optional<MemberIdentity> known, OpeningLog log, Optional<Tls> peers)
            throws IOException, StartException {
        if (config.newCluster() || !log.await().recovered().isNew()) {
            return new Beginning(config, known, Optional.empty());
        }
        Start.checkBootstrap(config);
        return new Beginning(config, known, Optional.of(Joining.ask(config, peers)));
    }

    MemberIdentity self() {
        return self;
    }

    /** It joins no cluster that runs. */
    boolean isFounding() {
        return joining.isEmpty();
    }

    /** Where members are, as far as it is known before the log is read. */
    SortedMap<Long, List<URI>> members() {
        return joining.map(Joining::members)
                .orElseGet(() -> self.equals(MemberIdentity.ofNewCluster(config))
                        ? config.members()
                        : Collections.emptySortedMap());
    }

    /** A member that lost its disk must not begin as if it had promised nothing. */
    void requireAllowed(FirstStartCalls peers) throws StartException {
        Start.checkBootstrap(config);
        if (isFounding() && known.isPresent() && !known.get().equals(MemberIdentity.ofNewCluster(config))) {
            throw new StartException("the data in " + config.dataDir() + " belongs to member " + self.member()
                    + " of cluster " + self.cluster()
                    + ", but its write-ahead log is gone: restore it, or remove the member and add a new one");
        }
        Decision decision = decide(peers);
        if (decision == Decision.REFUSE_KNOWN) {
            throw new StartException(
                    "member " + self.member() + " has already been bootstrapped: its peers know it, but "
                            + config.dataDir()
                            + " is empty. Its votes and its log are lost; restore its data, or remove the member and add a new one");
        } else if (decision == Decision.REFUSE_NO_MEMBER) {
            throw new StartException(
                    MemberRemovedException.text(self) + "; add a new one, with a data directory of its own");
        }
    }

    private Decision decide(FirstStartCalls peers) throws StartException {
        if (joining.isPresent() && joining.get().isKnown()) {
            return Decision.REFUSE_KNOWN;
        }
        if (joining.isPresent() && joining.get().isToldByTheOnlyOther()) {
            return Decision.BEGIN;
        }
        try {
            return peers.ask();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new StartException("interrupted while it asked its peers whether it may begin");
        }
    }
}
