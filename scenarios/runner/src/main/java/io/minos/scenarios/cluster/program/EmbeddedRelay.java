package io.minos.scenarios.cluster.program;

import io.minos.nemesis.process.ShellScripts;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;

/** Makes a server of an adapter that contains its engine, so that faults and sweeps treat it as any other node. */
final class EmbeddedRelay {
    private static final String SCRIPT = ShellScripts.read(EmbeddedRelay.class, "relay.pl");

    private EmbeddedRelay() {}

    /** Returns the command of the node: the adapter, whose standard input and output are served at the address. */
    static List<String> node(InetSocketAddress address, List<String> adapter) {
        return Stream.concat(
                        Stream.of("sh", "-c", "exec perl -e \"$0\" \"$@\"", SCRIPT, NodeValues.text(address)),
                        adapter.stream())
                .toList();
    }

    /** Returns a command by which a person can send requests to the node, and which prints each response. */
    static List<String> client(InetSocketAddress address) {
        return List.of(
                "perl",
                "-MIO::Socket::INET",
                "-e",
                "$node = IO::Socket::INET->new(shift) or die $!; print $node $_ and print scalar <$node> while <>",
                NodeValues.text(address));
    }
}
