package io.minos.scenarios.store.etcd;

import com.google.protobuf.ByteString;
import io.minos.checker.history.AuthCall;
import io.minos.client.Endpoint;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.operation.AuthCalls;
import io.minos.etcd.api.AuthenticateRequest;
import io.minos.etcd.api.AuthenticateResponse;
import io.minos.etcd.api.RangeRequest;
import io.minos.nemesis.threads.Daemons;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps root logged in at one member. A member forgets tokens when it restarts, and one that lags makes a newer token
 * wait, so each member has a token that it gave out itself. The login is renewed beside the clients: a request with a
 * forgotten token fails and is recorded so, and nothing is sent twice. Thread-safe.
 */
final class RootLogin implements AutoCloseable {
    private static final long CHECK_EVERY_MILLIS = 100;
    private static final Set<String> NEEDS_LOGIN =
            Set.of("invalid-token", "user-name-empty", "auth-revision-old", "permission-denied");
    private static final String NOT_ENABLED = "authentication is not enabled";
    private static final AuthenticateRequest LOGIN = AuthenticateRequest.newBuilder()
            .setName(AuthCall.ROOT)
            .setPassword(AuthCalls.ROOT_PASSWORD)
            .build();
    private static final RangeRequest CHECK = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("ready"))
            .setSerializable(true)
            .build();

    private final ScheduledExecutorService renewals =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("root-login"));
    private volatile String token = "";

    /** Returns the newest token; empty before the first login, and while authentication is off. */
    String token() {
        return token;
    }

    /** Returns whether the member answered with this error only because it does not know Minos as root. */
    static boolean isNeeded(Outcome<?> outcome) {
        return outcome.problem()
                .filter(error -> NEEDS_LOGIN.contains(error.name()))
                .isPresent();
    }

    /** Logs in once. */
    Outcome<AuthenticateResponse> attempt(Endpoint member) {
        Outcome<AuthenticateResponse> outcome =
                member.withToken(() -> "").call(Rpc.AUTHENTICATE, LOGIN).join();
        outcome.success().ifPresent(response -> token = response.getToken());
        // Without authentication, etcd rejects every token. To keep one would make a cluster that serves look dead.
        if (outcome.problem()
                .filter(error -> error.detail().contains(NOT_ENABLED))
                .isPresent()) {
            token = "";
        }
        return outcome;
    }

    /**
     * Logs in at the member, or at another if it is a learner, which serves no login and knows the token from the log.
     *
     * @return whether there is a new token
     */
    boolean renew(Endpoint member, Stream<? extends Endpoint> others) {
        Outcome<AuthenticateResponse> own = attempt(member);
        return own.success().isPresent()
                || own.problem().filter(error -> error.name().equals("learner")).isPresent()
                        && others.anyMatch(other -> attempt(other).success().isPresent());
    }

    /** From now on logs in whenever the member refuses the token. */
    void keep(Endpoint member, BooleanSupplier runs, Supplier<Stream<? extends Endpoint>> others) {
        renewals.scheduleWithFixedDelay(
                () -> {
                    if (runs.getAsBoolean()
                            && isNeeded(member.withToken(this::token)
                                    .call(Rpc.RANGE, CHECK)
                                    .join())) {
                        renew(member, others.get());
                    }
                },
                CHECK_EVERY_MILLIS,
                CHECK_EVERY_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        renewals.shutdownNow();
    }
}
