package com.example.toy;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Seen;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A store that has little in common with etcd: words in lines, no revisions, no leader, nothing but keys that are read, written and listed. */
public final class ToyKind implements StoreKind, StoreProgram {
    @Override
    public String name() {
        return "toy";
    }

    @Override
    public StoreProgram program(String detail) {
        return this;
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public boolean answers(String f) {
        return Set.of(F.READ, F.WRITE, F.CAS, F.DELETE, F.ADD, F.MEMBERS, F.FINAL_READ)
                .contains(f);
    }

    @Override
    public List<String> notJudged() {
        return List.of("revision", "serializable-reads", "durability");
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        String owner = node.peers().keySet().iterator().next();
        return JavaCommand.of(
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                ToyServer.class.getName(),
                Integer.toString(node.client().getPort()),
                Integer.toString(node.peer().getPort()),
                node.name().equals(owner)
                        ? "0"
                        : Integer.toString(node.peers().get(owner).getPort()));
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        return new Nodes(places.stream().collect(Collectors.toMap(NodePlace::name, NodePlace::client)));
    }

    private record Nodes(Map<String, InetSocketAddress> listening) implements StoreNodes {
        @Override
        public Store connect(String node, Map<String, InetSocketAddress> entrances, Duration timeout) {
            return new Client(entrances.get(node).getPort(), timeout);
        }

        @Override
        public boolean serves(String node) {
            return answers(node, Duration.ofSeconds(1));
        }

        @Override
        public boolean answers(String node, Duration within) {
            return connect(node, listening, within)
                            .perform(Operation.request(new Action.Read("ready")))
                            .join()
                    instanceof Outcome.Ok;
        }

        @Override
        public Optional<String> put(String node, String key, byte[] value) {
            return connect(node, listening, Duration.ofSeconds(1))
                    .perform(Operation.request(new Action.Write(key, "x".repeat(value.length), null)))
                    .join()
                    .problem()
                    .map(Object::toString);
        }

        @Override
        public void close() {}
    }

    private record Client(int port, Duration timeout) implements Store {
        @Override
        public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
            return CompletableFuture.supplyAsync(
                            () -> asked(operation), Thread.ofPlatform().daemon()::start)
                    .completeOnTimeout(problem("timeout"), timeout.toMillis(), TimeUnit.MILLISECONDS);
        }

        private Outcome<Answer> asked(Operation operation) {
            try {
                return Outcome.ok(new Answer(told(operation)));
            } catch (IOException e) {
                return problem("connection");
            }
        }

        private Action told(Operation operation) throws IOException {
            if (operation.asked() instanceof Action.Read read) {
                String value = ToyServer.ask(port, "get " + read.key());
                return new Action.Read(
                        read.key(), false, value.isEmpty() ? Seen.MISSING : new Seen(new Kv(read.key(), value)));
            } else if (operation.asked() instanceof Action.Write write) {
                ToyServer.ask(port, "set " + write.key() + " " + write.value());
                return operation.asked();
            } else if (operation.asked() instanceof Action.Delete delete) {
                return new Action.Delete(
                        delete.key(), Long.valueOf(ToyServer.ask(port, "delete " + delete.key())), null);
            } else if (operation.asked() instanceof Action.Cas cas) {
                boolean done = Boolean.parseBoolean(ToyServer.ask(
                        port,
                        "cas " + cas.key() + " " + Objects.requireNonNullElse(cas.expect(), "-") + " " + cas.value()));
                return new Action.Cas(cas.key(), cas.expect(), cas.value(), done, null);
            }
            Action.Range asked = (Action.Range) operation.asked();
            String[] words = ToyServer.ask(port, "list " + asked.prefix()).split(" ");
            List<Kv> kvs = new ArrayList<>();
            for (int i = 0; i + 1 < words.length; i += 2) {
                kvs.add(new Kv(words[i], words[i + 1]));
            }
            return new Action.Range(asked.prefix(), asked.serializable(), kvs, kvs.size());
        }

        private static Outcome<Answer> problem(String name) {
            return Outcome.of(new CallError(name, false, ""));
        }
    }
}
