package com.example.manual;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Seen;
import io.minos.checker.history.WatchStream;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import io.minos.scenarios.store.AttachableStore;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Implements the interfaces that docs/reference/cluster.md names. It has little more than their abstract methods, so
 * a new abstract method breaks it.
 */
public final class OwnStoreKind implements StoreKind, AttachableStore {
    @Override
    public String name() {
        return "own";
    }

    @Override
    public StoreProgram program(String argument) throws IOException {
        return new OwnProgram(argument);
    }

    @Override
    public String scheme() {
        return "own";
    }

    @Override
    public StoreProgram attach(AttachableStore.Request request) throws IOException {
        return new OwnProgram(request.urls().get("n1"));
    }

    record OwnProgram(String location) implements StoreProgram {
        @Override
        public String name() {
            return "own";
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public List<String> command(NodePlace node, Map<String, String> flags) {
            return List.of(location);
        }

        @Override
        public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
            return new OwnNodes(journal);
        }
    }

    record OwnNodes(Journal journal) implements StoreNodes {
        @Override
        public Store connect(String node, Map<String, InetSocketAddress> entrances, Duration timeout) {
            return new OwnClient();
        }

        @Override
        public boolean serves(String node) {
            Operation read = Operation.request(new Action.Read("probe"));
            return journal.perform(node, new OwnClient(), read).join() instanceof Outcome.Ok<Answer>;
        }

        @Override
        public boolean answers(String node, Duration timeout) {
            return true;
        }

        @Override
        public Optional<String> put(String node, String key, byte[] value) {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }

    static final class OwnClient implements Store {
        @Override
        public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
            Action action = operation.asked();
            if (action instanceof Action.Write write && operation.f().equals(F.WRITE)) {
                Seen previous = new Seen(new Kv(write.key(), "previous"));
                Answer answer = new Answer(new Action.Write(write.key(), write.value(), previous));
                return CompletableFuture.completedFuture(Outcome.ok(answer));
            }
            boolean refused =
                    action instanceof LeaseAction || action instanceof LockAction || action instanceof ObjectAction;
            return CompletableFuture.completedFuture(Outcome.of(new CallError("unavailable", refused, "no leader")));
        }

        @Override
        public WatchedStream watch(String name, WatchSpec spec, WatchSink sink) {
            BiConsumer<WatchStream.Message, Event.Facts> responses = sink::response;
            subscribe(spec.prefix(), spec.startRevision(), spec.prevKv(), responses);
            return new WatchedStream() {
                @Override
                public void close() {}
            };
        }

        private void subscribe(
                String prefix,
                long revision,
                boolean withPrevious,
                BiConsumer<WatchStream.Message, Event.Facts> responses) {}

        @Override
        public boolean abort() {
            return false;
        }
    }
}
