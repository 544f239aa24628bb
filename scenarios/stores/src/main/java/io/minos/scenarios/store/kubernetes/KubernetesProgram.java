package io.minos.scenarios.store.kubernetes;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.F;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.process.ShellScripts;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.SettingRange;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.etcd.EtcdProgram;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** API servers, and as their {@link Backends} the nodes of a store with etcd's API. */
record KubernetesProgram(Path server, String version, StoreProgram backend) implements StoreProgram {
    static final Set<String> SUPPORTED =
            Set.of(F.READ, F.WRITE, F.CAS, F.DELETE, F.ADD, F.MEMBERS, F.RANGE, F.READ_AT, F.FINAL_READ, F.WATCH);
    /** A flag of Minos's own, with which clients read with {@code resourceVersion=0}. */
    static final String STALE_READS = "client.stale-reads";

    /** Other users of the machine can reach the port, so clients need a token, which stays out of the command line. */
    private static final String TOKEN = UUID.randomUUID().toString();

    private static final String START = ShellScripts.read(KubernetesProgram.class, "start.sh");

    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    public Optional<Path> file() {
        return Optional.of(server);
    }

    @Override
    public int backends(int nodes) {
        return backend.isSingleNode() || nodes == 1 ? 1 : 3;
    }

    @Override
    public int peerPorts() {
        return backend.peerPorts();
    }

    @Override
    public boolean peersUseClientPort() {
        return true;
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        if (Backends.includes(node.name())) {
            return backend.command(Backends.amongThemselves(node), Backends.flags(flags));
        }
        String host = node.client().getAddress().getHostAddress();
        Map<String, String> all = Backends.otherFlags(flags);
        all.remove(STALE_READS);
        all.putAll(Map.of(
                "bind-address",
                host,
                "advertise-address",
                host,
                "secure-port",
                Integer.toString(node.client().getPort()),
                "etcd-servers",
                Backends.seenFrom(node).stream().map(EtcdProgram::url).collect(Collectors.joining(",")),
                "cert-dir",
                "certificates",
                "token-auth-file",
                "tokens.csv",
                "service-account-issuer",
                "https://minos.invalid",
                "service-account-key-file",
                "accounts.key",
                "service-account-signing-key-file",
                "accounts.key",
                "service-cluster-ip-range",
                "10.0.0.0/24"));
        List<String> words = new ArrayList<>(List.of(
                "sh",
                "-c",
                IoTracer.START_SCRIPT + START,
                "kubernetes-node",
                node.data().toString(),
                server.toAbsolutePath().toString()));
        all.forEach((flag, value) -> words.add("--" + flag + "=" + value));
        return words;
    }

    @Override
    public Map<String, String> environment(NodePlace node, Map<String, String> flags) {
        return Backends.includes(node.name())
                ? backend.environment(Backends.amongThemselves(node), Backends.flags(flags))
                : Map.of("MINOS_TOKEN", TOKEN, "MINOS_KEY", signingKey());
    }

    /** A server does not start without a key for service accounts, although there are none. */
    private static String signingKey() {
        try {
            var keys = KeyPairGenerator.getInstance("RSA");
            keys.initialize(1024);
            return "-----BEGIN PRIVATE KEY-----\n"
                    + Base64.getMimeEncoder()
                            .encodeToString(keys.generateKeyPair().getPrivate().getEncoded())
                    + "\n-----END PRIVATE KEY-----\n";
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has RSA", e);
        }
    }

    /**
     * The ConfigMaps need no namespace objects, and a server does not publish its address, which may be a loopback one.
     * By default it compacts every five minutes.
     */
    @Override
    public Map<String, String> flagsWhenJudged() {
        Map<String, String> flags = Backends.inScenario(backend.flagsWhenJudged());
        flags.putAll(StoreProgram.super.flagsWhenJudged());
        return flags;
    }

    @Override
    public Optional<String> refusal(Map<String, String> flags) {
        return flags.getOrDefault(STALE_READS, "false").matches("true|false")
                ? backend.refusal(Backends.flags(flags))
                : Optional.of(STALE_READS + " must be true or false");
    }

    @Override
    public List<SettingRange> settingRanges() {
        return Stream.concat(
                        StoreProgram.super.settingRanges().stream(),
                        backend.settingRanges().stream()
                                .map(range -> new SettingRange(range.choices().stream()
                                        .map(Backends::inScenario)
                                        .toList())))
                .toList();
    }

    @Override
    public Optional<Duration> electionTimeout(Map<String, String> flags) {
        return backend.electionTimeout(Backends.flags(flags));
    }

    @Override
    public Guarantees documentedPromises(Map<String, String> flags) {
        return backend.documentedPromises(Backends.flags(flags));
    }

    @Override
    public Guarantees documentedPromises() {
        return backend.documentedPromises();
    }

    @Override
    public String log() {
        return backend.log();
    }

    @Override
    public boolean isBootstrapping(Path data) {
        return backend.isBootstrapping(data);
    }

    @Override
    public Set<String> withheld(Set<String> variables) {
        return backend.withheld(variables);
    }

    @Override
    public boolean answers(String f) {
        return SUPPORTED.contains(f);
    }

    @Override
    public Set<Capability> capabilities() {
        return new KubernetesKind().capabilitiesOnceInstalled();
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        List<NodePlace> backends = places.stream()
                .filter(place -> Backends.includes(place.name()))
                .map(Backends::amongThemselves)
                .toList();
        return new KubernetesNodes(
                places,
                backend.nodes(backends, runs, journal),
                (backend.name() + " " + backend.version()).strip(),
                TOKEN);
    }
}
