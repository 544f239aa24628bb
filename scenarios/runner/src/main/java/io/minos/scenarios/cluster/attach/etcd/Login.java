package io.minos.scenarios.cluster.attach.etcd;

import io.minos.client.EtcdClient;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.etcd.api.AuthenticateRequest;
import io.minos.etcd.api.AuthenticateResponse;
import io.minos.nemesis.threads.Daemons;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A user who stays logged in. Members forget etcd's simple tokens when they are restarted, and after five minutes in which nobody shows them. */
final class Login implements Closeable {
    private static final long RENEW_SECONDS = 5;

    private final AuthenticateRequest request;
    private final List<EtcdClient> members;
    private final Consumer<String> token;
    private final ScheduledExecutorService renewing =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("login"));

    /**
     * Returns when the user is logged in.
     *
     * @param token is given each new one
     * @throws IOException no member takes the user and the password
     */
    Login(String user, String password, List<EtcdClient> members, Consumer<String> token) throws IOException {
        this.request = AuthenticateRequest.newBuilder()
                .setName(user)
                .setPassword(password)
                .build();
        this.members = List.copyOf(members);
        this.token = token;
        Outcome<AuthenticateResponse> first = authenticate();
        if (first.problem().isPresent()) {
            renewing.shutdownNow();
            throw new IOException("the cluster does not let " + user + " in: "
                    + TlsRemedies.explained(first.problem().get()));
        }
        renewing.scheduleWithFixedDelay(this::authenticate, RENEW_SECONDS, RENEW_SECONDS, TimeUnit.SECONDS);
    }

    /** At the first member that does it. */
    private Outcome<AuthenticateResponse> authenticate() {
        Outcome<AuthenticateResponse> answer = members.get(0).await(Rpc.AUTHENTICATE, request);
        for (int i = 1; i < members.size() && answer.success().isEmpty(); i++) {
            answer = members.get(i).await(Rpc.AUTHENTICATE, request);
        }
        answer.success().ifPresent(success -> token.accept(success.getToken()));
        return answer;
    }

    @Override
    public void close() {
        renewing.shutdownNow();
    }
}
