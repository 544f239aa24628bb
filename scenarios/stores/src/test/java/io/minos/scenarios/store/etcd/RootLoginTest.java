package io.minos.scenarios.store.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.client.CallError;
import io.minos.client.Endpoint;
import io.minos.client.Outcome;
import io.minos.etcd.api.AuthenticateResponse;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RootLoginTest {
    @Test
    void the_token_outlasts_a_failed_login_but_not_the_end_of_authentication() {
        try (RootLogin login = new RootLogin()) {
            login.attempt(answering(
                    Outcome.ok(AuthenticateResponse.newBuilder().setToken("t.1").build())));
            login.attempt(answering(Outcome.of(new CallError("timeout", false, ""))));
            assertThat(login.token()).isEqualTo("t.1");

            login.attempt(answering(Outcome.of(new CallError(
                    "users-and-roles", true, "gRPC, code 9, etcdserver: authentication is not enabled"))));

            assertThat(login.token()).isEmpty();
        }
    }

    private static Endpoint answering(Outcome<AuthenticateResponse> outcome) {
        return (Endpoint) Proxy.newProxyInstance(
                Endpoint.class.getClassLoader(),
                new Class<?>[] {Endpoint.class},
                (self, method, arguments) ->
                        method.getName().equals("call") ? CompletableFuture.completedFuture(outcome) : self);
    }
}
