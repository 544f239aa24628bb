package io.minos.scenarios.store.etcd;

import com.google.protobuf.Message;
import io.minos.checker.history.Credentials;
import io.minos.client.Endpoint;
import io.minos.client.OpenWatch;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.Streams;
import io.minos.client.WatchListener;
import io.minos.etcd.api.WatchCreateRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** A client that can also be any user by certificate. A certificate belongs to a connection, so each user gets one. */
final class CertificateUsers implements Endpoint {
    /** Users are retired all the time, so the connections that were used longest ago are closed. */
    private static final int CONNECTIONS_MAX = 16;

    private final Endpoint own;
    private final Function<String, Endpoint> connect;
    private final Map<String, Endpoint> users = new LinkedHashMap<>(CONNECTIONS_MAX, 1, true);

    /** @param connect returns a new client whose certificate has this common name */
    CertificateUsers(Endpoint own, Function<String, Endpoint> connect) {
        this.own = own;
        this.connect = connect;
    }

    @Override
    public synchronized Endpoint as(Credentials user) {
        if (!user.isCertificate()) {
            return own.as(user);
        }
        Endpoint client = users.computeIfAbsent(user.user(), connect);
        if (users.size() > CONNECTIONS_MAX) {
            users.remove(users.keySet().iterator().next()).close();
        }
        return client;
    }

    @Override
    public Endpoint withToken(Supplier<String> token) {
        return own.withToken(token);
    }

    @Override
    public <Q extends Message, R extends Message> CompletableFuture<Outcome<R>> call(Rpc<Q, R> rpc, Q request) {
        return own.call(rpc, request);
    }

    @Override
    public OpenWatch watch(WatchCreateRequest request, WatchListener listener) {
        return own.watch(request, listener);
    }

    @Override
    public OpenWatch watch(WatchCreateRequest request, boolean asksProgress, WatchListener listener) {
        return own.watch(request, asksProgress, listener);
    }

    @Override
    public Optional<Streams> streams() {
        return own.streams();
    }

    @Override
    public boolean mayBlock() {
        return own.mayBlock();
    }

    @Override
    public synchronized void close() {
        users.values().forEach(Endpoint::close);
        own.close();
    }
}
