package io.minos.scenarios.store;

import io.minos.client.Outcome;
import io.minos.nemesis.fault.OperatorActions;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Turns operator actions into calls of a {@link SimpleStore}, each on a new connection. */
record SimpleOperatorActions<C>(SimpleStore<C> store, Map<String, NodePlace> places, BlockingConnections<C> connections)
        implements OperatorActions {
    private static final Duration ACTION_WITHIN = Duration.ofSeconds(25);
    private static final Duration QUERY_WITHIN = Duration.ofSeconds(3);

    @Override
    public void perform(OperatorActions.Request request) throws IOException {
        String receiver = switch (request.action()) {
            case SNAPSHOT, COMPACT, DEFRAGMENT -> request.node();
            default -> request.via();
        };
        call(receiver, ACTION_WITHIN, connection -> {
            store.operate(connection, request.action(), places.get(request.node()));
            return request;
        });
    }

    @Override
    public Map<String, Boolean> members(String node) throws IOException {
        Map<String, Boolean> members = new TreeMap<>();
        call(node, QUERY_WITHIN, store::members).forEach((member, votes) -> members.put(nameOf(member), votes));
        return members;
    }

    private String nameOf(String member) {
        return places.values().stream()
                .flatMap(place -> place.peers().entrySet().stream())
                .filter(peer -> SimpleStore.word(peer.getValue()).equals(member))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(member);
    }

    @Override
    public Optional<String> evidence(OperatorActions.Request request) throws IOException {
        return call(
                request.node(),
                QUERY_WITHIN,
                connection -> store.evidence(connection, request.action(), request.data()));
    }

    @Override
    public boolean startsBeforeAdding() {
        return store.startsBeforeAdding();
    }

    private <T> T call(String node, Duration timeout, BlockingConnections.Request<C, T> request) throws IOException {
        var session = connections.to(node, places.get(node).client());
        Outcome<T> outcome = session.call(timeout, request).join();
        session.disconnect();
        return outcome.success()
                .orElseThrow(
                        () -> new IOException(node + ": " + outcome.problem().orElseThrow()));
    }
}
