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
        return Stream.concat(client(address).stream(), adapter.stream()).toList();
    }

    /** Returns the command that stands in for one client's adapter. */
    static List<String> client(InetSocketAddress address) {
        return List.of("sh", "-c", "exec perl -e \"$0\" \"$@\"", SCRIPT, NodeValues.text(address));
    }
}
