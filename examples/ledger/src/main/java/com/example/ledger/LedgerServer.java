package com.example.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.remoting.rpc.RpcServer;
import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rocksdb.NativeLibraryLoader;

/**
 * One node of the ledger. It answers each line with {@code ok TEXT}, {@code error TEXT} or {@code follower}. Lines end
 * with a semicolon, so that one which was cut off is not taken for a whole one.
 */
public final class LedgerServer {
    private static final Pattern COMMAND =
            Pattern.compile("\\S+ ((deposit|hold) \\S+ \\d{1,9}|(capture|release) \\S+|balance)");

    private LedgerServer() {}

    /**
     * The arguments are the data directory, the addresses at which it listens to clients and to peers, the address at
     * which peers reach it, those of all members, the seconds between snapshots, and the planted bug or {@code none}.
     */
    public static void main(String[] args) throws IOException {
        Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> {
            e.printStackTrace();
            Runtime.getRuntime().halt(1); // SOFAJRaft's threads would keep a node alive that cannot start.
        });
        loadRocksDb();
        var options = new NodeOptions();
        options.setLogUri(args[0] + "/log");
        options.setRaftMetaUri(args[0] + "/meta");
        options.setSnapshotUri(args[0] + "/snapshots");
        options.setInitialConf(JRaftUtils.getConfiguration(args[4]));
        options.setSnapshotIntervalSecs(Integer.parseInt(args[5]));
        options.setFsm(new LedgerMachine(!args[6].equals("snapshot-without-keys")));
        options.getRaftOptions().setSyncMeta(true); // By default a power cut can undo a vote.

        // SOFAJRaft's own factory would listen on all interfaces.
        Endpoint peer = JRaftUtils.getEndPoint(args[2]);
        var peers = new BoltRpcServer(new RpcServer(peer.getIp(), peer.getPort(), true));
        RaftRpcServerFactory.addRaftRequestProcessors(peers);
        Node node = new RaftGroupService("ledger", JRaftUtils.getPeerId(args[3]), options, peers).start();

        Endpoint client = JRaftUtils.getEndPoint(args[1]);
        try (var listener = new ServerSocket(client.getPort(), 256, InetAddress.getByName(client.getIp()))) {
            while (true) {
                Socket socket = listener.accept();
                new Thread(() -> serve(socket, node)).start();
            }
        }
    }

    /** RocksDB unpacks its native library to a temporary file, which each killed node would leave behind. */
    private static void loadRocksDb() throws IOException {
        File directory = Files.createTempDirectory("ledger-").toFile();
        NativeLibraryLoader.getInstance().loadLibrary(directory.getPath());
        Stream.of(directory.listFiles()).forEach(File::delete);
        directory.delete();
    }

    private static void serve(Socket socket, Node node) {
        try (socket; var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))) {
            for (String line = in.readLine(); line != null && line.endsWith(";"); line = in.readLine()) {
                String response = respond(line.substring(0, line.length() - 1), node);
                socket.getOutputStream().write((response.replace('\n', ' ') + ";\n").getBytes(UTF_8));
            }
        } catch (IOException e) {
            // The client has gone.
        }
    }

    private static String respond(String request, Node node) {
        var reply = new LedgerMachine.Reply();
        if (!node.isLeader()) {
            return "follower";
        } else if (request.equals("ping")) {
            return "ok leader";
        } else if (request.startsWith("transfer-leader ")) {
            reply.run(node.transferLeadershipTo(JRaftUtils.getPeerId(request.split(" ", 2)[1])));
        } else if (COMMAND.matcher(request).matches()) {
            node.apply(new Task(ByteBuffer.wrap(request.getBytes(UTF_8)), reply));
        } else {
            return "error unknown command";
        }
        return reply.completeOnTimeout("error timeout", 10, TimeUnit.SECONDS).join();
    }
}
