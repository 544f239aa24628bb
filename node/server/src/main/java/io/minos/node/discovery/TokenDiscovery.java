package io.minos.node.discovery;

import io.minos.node.config.DiscoveryOptions;
import io.minos.node.discovery.TokenDirectory.Registration;
import io.minos.node.discovery.TokenDirectory.Registrations;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * etcd's discovery protocol (etcd 3.4, etcdserver/api/v2discovery): every member creates a key in one directory, and
 * the first {@code _config/size} keys are the cluster. A watch only prompts the next listing, so a lost event is
 * harmless.
 */
public final class TokenDiscovery implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.minos.node");
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(10);
    private static final long BACKOFF_MILLIS_MAX = 8_000;
    private static final long PAUSE_MILLIS = 250;

    private final URI url;
    private final TokenDirectory directory;

    private interface Call<T> {
        T run() throws IOException, DiscoveryException, InterruptedException;
    }

    public TokenDiscovery(DiscoveryOptions.Token token) {
        this.url = token.url();
        this.directory = new TokenDirectory(token);
    }

    /**
     * Registers a member and waits for the others. Returns nothing if the cluster is full without it.
     *
     * @param intent is written before registering. It distinguishes a member that was stopped during discovery, and may
     *     resume, from one that has lost its data.
     * @throws IOException if {@code intent} cannot be read or written
     */
    public Optional<SortedMap<String, List<URI>>> join(long memberId, String value, StateFile intent)
            throws IOException, DiscoveryException, InterruptedException {
        String id = Long.toHexString(memberId);
        int size = retrying(directory::size);
        List<Registration> before =
                retrying(directory::list).all().stream().limit(size).toList();
        if (find(id, before).isEmpty()) {
            if (before.size() == size) {
                return Optional.empty();
            }
            intent.write(id);
            retrying(() -> {
                directory.register(id, value);
                return id;
            });
        } else if (!intent.read().equals(Optional.of(id))) {
            throw duplicate(id);
        }
        List<Registration> members = awaitFirst(size);
        Optional<Registration> self = find(id, members);
        if (self.isEmpty()) {
            return Optional.empty();
        }
        if (!self.get().value().equals(value)) {
            throw duplicate(id);
        }
        return Optional.of(cluster(members));
    }

    /** Waits until the cluster is complete, without registering. */
    public SortedMap<String, List<URI>> observe() throws DiscoveryException, InterruptedException {
        return cluster(awaitFirst(retrying(directory::size)));
    }

    private List<Registration> awaitFirst(int size) throws DiscoveryException, InterruptedException {
        int reported = -1;
        while (true) {
            Registrations found = retrying(directory::list);
            if (found.all().size() >= size) {
                LOG.info("discovery: found {} needed peer(s)", size);
                return found.all().subList(0, size);
            }
            if (found.all().size() == reported) {
                Thread.sleep(PAUSE_MILLIS); // The service may end every watch at once.
            } else {
                reported = found.all().size();
                LOG.info("discovery: found {} peer(s), waiting for {} more", reported, size - reported);
            }
            directory.awaitChange(found.index());
        }
    }

    private SortedMap<String, List<URI>> cluster(List<Registration> members) throws DiscoveryException {
        String text = members.stream().map(Registration::value).collect(Collectors.joining(","));
        SortedMap<String, List<URI>> cluster = ClusterText.parse(text, url.toString());
        if (cluster.size() != members.size()) {
            throw new DiscoveryException("found duplicate name in " + text
                    + ": give each member its own --name, and use a new discovery token");
        }
        return cluster;
    }

    private static Optional<Registration> find(String id, List<Registration> members) {
        return members.stream().filter(member -> member.memberId().equals(id)).findFirst();
    }

    private DiscoveryException duplicate(String id) {
        return new DiscoveryException("found duplicate id: member " + id + " has previously registered with discovery "
                + "service token " + url + ": check --data-dir and --name, or use a new token");
    }

    private <T> T retrying(Call<T> call) throws DiscoveryException, InterruptedException {
        long deadline = System.nanoTime() + OUTAGE_MAX.toNanos();
        for (long millis = PAUSE_MILLIS; ; millis = Math.min(2 * millis, BACKOFF_MILLIS_MAX)) {
            try {
                return call.run();
            } catch (IOException failed) {
                if (System.nanoTime() - deadline > 0) {
                    throw new DiscoveryException("too many retries: " + url + " has been unavailable for "
                            + OUTAGE_MAX.toMinutes() + " minutes: " + failed.getMessage());
                }
                LOG.warn("discovery: error connecting to {}, retrying in {} ms: {}", url, millis, failed.getMessage());
                Thread.sleep(millis);
            }
        }
    }

    @Override
    public void close() {
        directory.close();
    }
}
