package io.minos.scenarios.store.etcd;

import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.network.NameServer;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.NodeTls;
import io.minos.scenarios.store.SettingRange;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A program that takes etcd's flags and speaks its API. */
public interface EtcdProgram extends StoreProgram {
    /** The flag for how many entries a member keeps behind its snapshot. */
    String CATCH_UP = "experimental-snapshot-catchup-entries";
    /** How a member starts with the others for the first time. */
    String NEW = "--initial-cluster-state=new";

    /** The words that start it, before the flags. */
    List<String> command();

    /** Whether there is this flag, named without dashes; under this name, or under the other one that etcd has given it. */
    boolean knows(String flag);

    /** The same flags by the names that this version has for them. */
    Map<String, String> named(Map<String, String> flags);

    @Override
    default List<String> command(NodePlace node, Map<String, String> flags) {
        List<String> words = new ArrayList<>(command());
        words.add("--name=" + node.name());
        words.add("--data-dir=" + node.data());
        String client = url(node.client(), node.tls().isPresent() || flags.containsKey("auto-tls"));
        boolean tls = node.tls().isPresent();
        words.add("--listen-client-urls=" + client);
        words.add("--advertise-client-urls=" + client);
        words.add("--listen-peer-urls=" + url(node.peer(), tls));
        words.add("--initial-advertise-peer-urls=" + url(node.peers().get(node.name()), tls));
        words.add("--initial-cluster="
                + node.peers().entrySet().stream()
                        .map(peer -> peer.getKey() + "=" + url(peer.getValue(), tls))
                        .collect(Collectors.joining(",")));
        words.add("--initial-cluster-token=minos");
        words.add(NEW);
        Map<String, String> all = new TreeMap<>(flags);
        all.remove(EtcdSettings.VERIFY);
        node.bytesMax().ifPresent(bytes -> all.putIfAbsent("quota-backend-bytes", Long.toString(bytes)));
        node.tls().ifPresent(files -> tlsFlags(files).forEach(all::putIfAbsent));
        named(all).forEach((flag, value) -> words.add("--" + flag + "=" + value));
        return words;
    }

    /** Returns the flags with which clients and peers alike must show a certificate. */
    private static Map<String, String> tlsFlags(NodeTls files) {
        Map<String, String> flags = new TreeMap<>();
        for (String prefix : List.of("", "peer-")) {
            flags.put(prefix + "cert-file", files.certificate().toString());
            flags.put(prefix + "key-file", files.key().toString());
            flags.put(prefix + "trusted-ca-file", files.authority().toString());
            flags.put(prefix + "client-cert-auth", "true");
        }
        return flags;
    }

    @Override
    default Map<String, String> environment(NodePlace node, Map<String, String> flags) {
        Map<String, String> variables = new TreeMap<>(environment(node));
        Optional.ofNullable(flags.get(EtcdSettings.VERIFY))
                .ifPresent(value -> variables.put(EtcdSettings.VERIFY, value));
        return variables;
    }

    @Override
    default List<SettingRange> settingRanges() {
        return EtcdSettings.known(StoreProgram.super.settingRanges(), this);
    }

    @Override
    default boolean supportsTls() {
        return true;
    }

    @Override
    default boolean hasGateway() {
        return true;
    }

    @Override
    default List<String> commandToJoin(NodePlace node, Map<String, String> flags) {
        return command(node, flags).stream()
                .map(word -> word.equals(NEW) ? "--initial-cluster-state=existing" : word)
                .toList();
    }

    /** The flags that say who a member is are those of its start. */
    @Override
    default List<String> restoreArguments(Path backup, NodePlace node) {
        Stream<String> identity = command(node, Map.of()).stream()
                .filter(word -> word.matches(
                        "--(name|data-dir|initial-advertise-peer-urls|initial-cluster|initial-cluster-token)=.*"));
        return Stream.concat(Stream.of(backup.toString()), identity).toList();
    }

    @Override
    default boolean hasQuota() {
        return true;
    }

    @Override
    default Optional<URL> profile() {
        return ProgramProfile.beside(EtcdProgram.class);
    }

    /** Returns those of the profile's flags that this version has. */
    @Override
    default Map<String, String> flagsWhenJudged() {
        Map<String, String> flags = new TreeMap<>(StoreProgram.super.flagsWhenJudged());
        flags.keySet().removeIf(flag -> !knows(flag));
        return flags;
    }

    /**
     * The final phase adds and removes a learner. With its strict check, etcd refuses that until all members have been
     * connected for five seconds (HealthInterval in etcdserver/server.go), and a shorter run would have to wait.
     */
    @Override
    default Map<String, String> flagsWithoutFaults(Duration load) {
        String check = "strict-reconfig-check";
        return load.toSeconds() < 5 && knows(check) ? Map.of(check, "false") : Map.of();
    }

    /** Read from the command line, so that no flag can be forgotten here. */
    @Override
    default Map<String, String> imposedSettings(NodePlace node, Map<String, String> flags) {
        Map<String, String> all = new TreeMap<>(flagsWhenJudged());
        all.putAll(flags);
        Map<String, String> imposed = new TreeMap<>();
        command(node, all).stream()
                .skip(command().size())
                .filter(word -> word.startsWith("--"))
                .map(word -> word.substring(2).split("=", 2))
                .filter(flag -> !flag[0].matches("name|data-dir|.*-urls|initial-cluster.*"))
                .forEach(flag -> imposed.put(flag[0], flag.length > 1 ? flag[1] : "true"));
        imposed.keySet().removeAll(named(flags).keySet());
        return imposed;
    }

    @Override
    default boolean answers(String f) {
        return support().supports(f);
    }

    @Override
    default boolean tells(Moment moment) {
        return moment instanceof Moment.FollowerLags
                || moment instanceof Moment.SnapshotOnItsWay
                || StoreProgram.super.tells(moment);
    }

    @Override
    default Set<String> withheld(Set<String> variables) {
        knows("name"); // its help is read now, not between the choice of ports and the start
        return FlagVariables.among(variables, this);
    }

    @Override
    default StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        return new EtcdNodes(places, runs, journal);
    }

    /** Where a node's failpoints are: the port for clients, at an address of this machine where nobody else listens; in a namespace, a port of its own. */
    static URI failpoints(URI client) {
        return URI.create(
                client.getHost().startsWith("127.")
                        ? "http://127.0.0.2:" + client.getPort()
                        : "http://" + client.getHost() + ":22381");
    }

    /** Of an address where clients or peers are served in cleartext. */
    static String url(InetSocketAddress address) {
        return url(address, false);
    }

    /** Returns the URL of an address where clients or peers are served. */
    static String url(InetSocketAddress address, boolean tls) {
        return (tls ? "https://" : "http://") + NameServer.told(address) + ":" + address.getPort();
    }
}
