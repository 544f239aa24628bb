package io.minos.scenarios.cluster.program;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.rule.response.Responses;
import io.minos.client.CallError;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.threads.ProcessorMeter;
import io.minos.scenarios.logs.LastError;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import io.minos.scenarios.scenario.maelstrom.Message;
import io.minos.scenarios.scenario.maelstrom.MessageChannel;
import io.minos.scenarios.scenario.maelstrom.ProgramConnection;
import io.minos.scenarios.scenario.maelstrom.TalkingProgram;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One client's adapter at work. It is asked one thing at a time, and after one that it does not answer it is {@linkplain #isUsable of no more use}: what it says
 * later can be taken for nothing.
 */
final class Adapter implements Closeable {
    /** What became of the request is not known; it is the adapter's fault, or the node's. */
    static final String TIMEOUT = "timeout";

    static final String ENDED = "adapter-ended";
    private static final Duration BEGINS_WITHIN = Duration.ofSeconds(10);

    private final String node;
    private final String client;
    private final Path log;
    private final MessageChannel program;
    private long asked;
    private boolean silent;
    private volatile boolean killed;
    /** They are listed beforehand, since that takes longer than a request. */
    private List<ProcessHandle> processes = List.of();

    private Adapter(String node, String client, Path log, MessageChannel program) {
        this.node = node;
        this.client = client;
        this.log = log;
        this.program = program;
    }

    /**
     * Returns when it can be asked.
     *
     * @param node that it asks
     * @param client whom it asks for
     * @throws IOException it does not begin
     */
    static Adapter start(List<String> command, Path log, String node, String client, List<String> nodes)
            throws IOException {
        TalkingProgram program = TalkingProgram.start(command, log);
        ProcessorMeter.assign(program.process(), ProcessorMeter.Role.ADAPTERS);
        Adapter adapter = begin(program, log, node, client, nodes);
        ProcessHandle root = program.process().toHandle();
        adapter.processes = Stream.concat(ProcFs.descendants(root).stream(), Stream.of(root))
                .toList();
        return adapter;
    }

    /** Does the same with an adapter that is the node, and that all clients share. */
    static Adapter connect(InetSocketAddress address, Path log, String node, String client) throws IOException {
        var resolved = new InetSocketAddress(NodeValues.host(address), address.getPort());
        return begin(ProgramConnection.open(resolved, BEGINS_WITHIN), log, node, client, List.of(node));
    }

    private static Adapter begin(MessageChannel program, Path log, String node, String client, List<String> nodes)
            throws IOException {
        var adapter = new Adapter(node, client, log, program);
        try {
            adapter.ask(init(node, nodes), BEGINS_WITHIN);
            return adapter;
        } catch (Unanswered e) {
            adapter.close();
            if (e.error().name().equals(Responses.MALFORMED)) {
                throw complaint(node, log, e.error().detail()); // No store has a part in this response.
            }
            throw new IOException(
                    e.error().detail() + (e.error().name().equals(TIMEOUT) ? ": does it flush what it prints?" : ""),
                    e);
        } catch (RuntimeException e) {
            adapter.close();
            throw e;
        }
    }

    static ObjectNode init(String node, List<String> nodes) {
        ObjectNode init = Message.body("init").put("node_id", node);
        nodes.forEach(init.putArray("node_ids")::add);
        return init;
    }

    /**
     * The answer's body.
     *
     * @throws Unanswered there is none, or an error
     * @throws HarnessFailure what it prints is no message
     */
    ObjectNode ask(ObjectNode body, Duration within) throws Unanswered {
        long id = ++asked;
        Message request = new Message(client, node, body).asking(id);
        try {
            Message answer = program.exchange(request.line(), within, Message::parse)
                    .orElseThrow(() -> unanswered(
                            TIMEOUT, "does not answer " + request.type() + " within " + within.toMillis() + " ms"));
            return answered(request, id, answer);
        } catch (IOException e) {
            throw unanswered(ENDED, e.getMessage() + " when it was asked to " + request.type());
        } catch (IllegalArgumentException e) {
            throw complaint(node, log, e.getMessage());
        }
    }

    /**
     * Returns the body of the next message that it sends unasked; empty if none comes in this time.
     *
     * @throws Unanswered if it has ended, or sends an error
     * @throws IllegalArgumentException if it prints something that is no message
     */
    Optional<ObjectNode> next(Duration within) throws Unanswered {
        try {
            Optional<Message> message = program.next(within);
            if (message.filter(ErrorCode::isError).isPresent()) {
                throw new Unanswered(ErrorCode.of(message.get()));
            }
            return message.map(Message::body);
        } catch (IOException e) {
            throw unanswered(ENDED, e.getMessage() + " while it watched");
        }
    }

    private ObjectNode answered(Message request, long id, Message answer) throws Unanswered {
        if (!answer.answers(id) || !answer.dest().equals(client)) {
            throw unanswered(
                    Responses.MALFORMED,
                    "answered " + request.line() + " with " + answer.line() + ", which must have "
                            + (answer.answers(id) ? "\"dest\": \"" + client + "\"" : "\"in_reply_to\": " + id));
        } else if (ErrorCode.isError(answer)) {
            throw new Unanswered(ErrorCode.of(answer));
        } else if (!answer.type().equals(request.type() + "_ok")) {
            throw unanswered(
                    Responses.MALFORMED,
                    "answered " + request.type() + " with " + answer.type() + ", not with " + request.type()
                            + "_ok or error");
        }
        return answer.body();
    }

    private Unanswered unanswered(String name, String detail) {
        silent = true;
        return new Unanswered(new CallError(name, false, detail));
    }

    /** What it did instead of what it should; the run cannot go on. */
    static HarnessFailure complaint(String node, Path log, String what) {
        return new HarnessFailure(
                "the adapter of " + node + " " + what + "; its log " + log + " says last: " + LastError.of(log));
    }

    /** Kills its processes or ends its connection, from any thread. It must still be closed. */
    void kill() {
        killed = true;
        processes.forEach(ProcessHandle::destroyForcibly);
        program.kill();
    }

    boolean isUsable() {
        return !killed && !silent && program.isAlive();
    }

    @Override
    public void close() throws IOException {
        program.close();
    }
}
