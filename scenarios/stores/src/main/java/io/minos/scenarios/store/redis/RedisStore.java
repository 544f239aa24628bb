package io.minos.scenarios.store.redis;

import io.minos.checker.history.Action;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** A client that turns to one node: it asks the Sentinel there who is the master, and the master for all but serializable reads. */
record RedisStore(
        RedisNodes nodes,
        String node,
        Map<String, InetSocketAddress> entrances,
        Duration timeout,
        Executor threads,
        AtomicReference<@Nullable Wire> latest)
        implements Store {
    @Override
    public boolean abort() {
        Wire wire = latest.get();
        return wire != null && wire.abort();
    }

    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        return CompletableFuture.supplyAsync(() -> asked(operation), threads)
                .completeOnTimeout(problem("timeout", false, ""), timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private Outcome<Answer> asked(Operation operation) {
        Action action = operation.asked();
        Optional<String> master = nodes.master(node);
        if (master.isEmpty()) {
            return problem("no-master", true, node + " knows of no master");
        }
        boolean own = action instanceof Action.Read read && read.serializable()
                || action instanceof Action.Range range && range.serializable();
        try (Wire wire = new Wire(entrances.get(own ? node : master.get()), timeout)) {
            latest.set(wire);
            if (operation instanceof Operation.FinalRead && !hasAll(master.get())) {
                return problem("behind", true, node + " has not caught up with the cluster");
            }
            return told(action, wire, own).map(answer -> answer.from(own ? node : master.get()));
        } catch (JedisConnectionException e) {
            return problem("refused", true, String.valueOf(e.getMessage()));
        }
    }

    /** In the end, a node is asked until it has joined the master that most have chosen, and has caught up with it. */
    private boolean hasAll(String master) {
        if (nodes.leader().filter(leader -> leader.node().equals(master)).isEmpty()) {
            return false;
        }
        try (Wire leading = new Wire(entrances.get(master), timeout);
                Wire following = new Wire(entrances.get(node), timeout)) {
            Role there = leading.role();
            Role here = following.role();
            return there.master()
                    && (node.equals(master) || !here.master() && here.connected() && here.offset() >= there.offset());
        }
    }

    /** @param own whether a server may answer that is not the master */
    private static Outcome<Answer> told(Action action, Wire wire, boolean own) {
        try {
            return outcome(action, wire.together(Commands.of(action)), own);
        } catch (JedisConnectionException e) {
            return problem("connection", false, String.valueOf(e.getMessage()));
        } catch (JedisDataException e) {
            return problem(e, true);
        }
    }

    /**
     * EXEC reports a command that failed as an error inside its array, and does not roll the other commands back. So the operation has failed
     * only if none of its writes ran; otherwise it is indeterminate.
     */
    static Outcome<Answer> outcome(Action action, Wire.Told told, boolean own) {
        List<Object> answers = told.answers();
        for (Object answer : answers) {
            if (answer instanceof JedisDataException error) {
                // A script is not rolled back either, and does not say how far it got.
                boolean wrote = action instanceof Action.Txn txn
                        && (!txn.guards().isEmpty()
                                || IntStream.range(0, answers.size())
                                        .anyMatch(i -> !(txn.micros().get(i) instanceof Action.Micro.Read)
                                                && !(answers.get(i) instanceof JedisDataException)));
                return problem(error, !wrote);
            }
        }
        return own || told.role().master()
                ? Outcome.ok(new Answer(Commands.told(action, answers)))
                : problem("not-master", true, "");
    }

    private static Outcome<Answer> problem(JedisDataException error, boolean definite) {
        String says = String.valueOf(error.getMessage());
        return problem(says.split(" ", 2)[0].toLowerCase(Locale.ROOT), definite, says);
    }

    private static Outcome<Answer> problem(String name, boolean definite, String detail) {
        return Outcome.of(new CallError(name, definite, detail));
    }
}
