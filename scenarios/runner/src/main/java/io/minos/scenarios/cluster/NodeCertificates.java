package io.minos.scenarios.cluster;

import io.minos.nemesis.network.NameServer;
import io.minos.nemesis.process.ShellScripts;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.NodeTls;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Gives each node of a cluster its certificate, on its own machine. */
final class NodeCertificates {
    private static final String WRITE = ShellScripts.read(NodeCertificates.class, "write-certificates.sh");

    private NodeCertificates() {}

    /** Returns the placement's places, with certificates from a new authority. */
    static List<NodePlace> issue(Placement placement) throws IOException {
        var authority = new CertificateAuthority();
        Set<String> hosts = hosts(placement);
        List<NodePlace> places = new ArrayList<>();
        for (NodePlace place : placement.places()) {
            CertificateAuthority.Issued issued = authority.forNode(place.name(), hosts);
            Path directory = placement.certificates(place.name());
            placement
                    .machine(place.name())
                    .runWithInput(
                            issued.keyPem(),
                            WRITE,
                            directory.toString(),
                            authority.certificatePem(),
                            issued.certificatePem());
            places.add(place.withTls(new NodeTls(
                    directory.resolve("ca.pem"),
                    directory.resolve("cert.pem"),
                    directory.resolve("key.pem"),
                    authority)));
        }
        return places;
    }

    /**
     * Returns every address of the cluster. A node is reached at those of proxies, and etcd also compares a peer's
     * certificate with the address that the connection comes from, which through a proxy is one of this machine.
     */
    private static Set<String> hosts(Placement placement) throws IOException {
        Set<String> hosts = new TreeSet<>();
        NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(Inet4Address.class::isInstance)
                .map(InetAddress::getHostAddress)
                .forEach(hosts::add);
        for (NodePlace place : placement.places()) {
            Stream<InetSocketAddress> peers = place.reached().values().stream().flatMap(List::stream);
            Stream.concat(peers, Stream.of(place.client(), placement.entrance(place.name())))
                    .forEach(address -> {
                        hosts.add(NameServer.told(address));
                        hosts.add(address.getAddress().getHostAddress());
                    });
        }
        return hosts;
    }
}
