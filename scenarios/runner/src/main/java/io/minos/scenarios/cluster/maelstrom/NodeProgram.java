package io.minos.scenarios.cluster.maelstrom;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.imported.HeapLimit;
import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.logs.LastError;
import io.minos.scenarios.scenario.maelstrom.Message;
import io.minos.scenarios.scenario.maelstrom.TalkingProgram;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/** A program that is a node: what it prints goes into the network, and what the network has for it to its input. */
public final class NodeProgram implements Party, Closeable {
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private final String name;
    private final Path log;
    private final TalkingProgram program;
    private final Network network;
    private final Consumer<HarnessFailure> onEnd;
    private final Consumer<HarnessFailure> onFailure;
    /** A node that reads slowly must not hold up those who write to it: two of them could wait for each other. */
    private final BlockingQueue<Message> inbox = new LinkedBlockingQueue<>();

    private final List<Thread> threads;
    private final List<Message> beforeInit = new ArrayList<>();
    private boolean awaitsInit = true;
    private volatile boolean closed;

    /**
     * Joins a program to the network. It receives its {@code init} first, and then what others sent it earlier.
     *
     * @param onEnd told once if it ends by itself, with the failure for a run that cannot go on without it
     * @param onFailure told once if it does not speak the protocol
     */
    public NodeProgram(
            String name,
            TalkingProgram program,
            Path log,
            Network network,
            Consumer<HarnessFailure> onEnd,
            Consumer<HarnessFailure> onFailure) {
        this.onEnd = onEnd;
        this.name = name;
        this.log = log;
        this.network = network;
        this.onFailure = onFailure;
        this.program = program;
        threads = List.of(Daemons.start(name + "-output", this::speak), Daemons.start(name + "-input", this::hear));
        network.join(name, this);
    }

    @Override
    public synchronized void take(Message message) {
        if (!awaitsInit) {
            inbox.add(message);
        } else if (message.type().equals("init")) {
            awaitsInit = false;
            inbox.add(message);
            inbox.addAll(beforeInit);
            beforeInit.clear();
        } else {
            beforeInit.add(message);
        }
    }

    public Process process() {
        return program.process();
    }

    private void hear() {
        try {
            while (!closed) {
                program.send(inbox.take());
            }
        } catch (IOException | InterruptedException e) {
            // it has ended, which its output tells as well
        }
    }

    private void speak() {
        try {
            while (!closed) {
                program.next(SILENCE).ifPresent(message -> network.send(name, message));
                if (HeapLimit.isReached()) {
                    onFailure.accept(new HarnessFailure("the messages of this run take " + HeapLimit.advice()));
                    return;
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            if (!closed) {
                (e instanceof EOFException ? onEnd : onFailure)
                        .accept(new HarnessFailure("node " + name + " " + e.getMessage() + "; its log " + log
                                + " says last: " + LastError.of(log)));
            }
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        network.leave(name, this);
        try {
            program.close();
        } finally {
            threads.forEach(Thread::interrupt);
        }
    }
}
