package io.minos.scenarios.scenario.etcd.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.checker.history.Action;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Credentials;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.ApiJson;
import io.minos.client.operation.AuthCalls;
import io.minos.client.operation.Operation;
import io.minos.etcd.api.*;
import io.minos.scenarios.scenario.etcd.api.Accounts.Account;
import io.minos.scenarios.scenario.generator.Audit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Examines one member's access control: whether it is on, which users and roles exist, and what each user may do with
 * each key. It must precede any further change, because etcd rebuilds its cache of permissions with each one.
 */
final class AuthAudit implements Audit {
    /** Only so many users try the keys, which bounds the audit's duration. */
    private static final int USERS_TRIED = 10;

    private final List<ByteString> keys;
    private final Predicate<Operation> supported;
    private final Deque<Operation> requests = new ArrayDeque<>();

    /** @param supported whether a request can be sent, which one with a certificate cannot without TLS */
    AuthAudit(Accounts accounts, List<ByteString> keys, Predicate<Operation> supported) {
        this.keys = keys;
        this.supported = supported;
        add(read(keys.get(0), Credentials.ANONYMOUS));
        addAsRoot(AuthUserListRequest.getDefaultInstance());
        addAsRoot(AuthRoleListRequest.getDefaultInstance());
        accounts.users()
                .forEach(user -> addAsRoot(
                        AuthUserGetRequest.newBuilder().setName(user.name()).build()));
        accounts.roles()
                .forEach(role -> addAsRoot(
                        AuthRoleGetRequest.newBuilder().setRole(role.name()).build()));
        accounts.users().stream().filter(Account::exists).limit(USERS_TRIED).forEach(this::addUser);
    }

    private void addUser(Account user) {
        if (user.password().isEmpty()) {
            tryKeys(Credentials.certificate(user.name()));
        } else {
            add(AuthCalls.of(
                    AuthenticateRequest.newBuilder()
                            .setName(user.name())
                            .setPassword(user.password())
                            .build(),
                    Credentials.ANONYMOUS));
        }
    }

    private void tryKeys(Credentials user) {
        for (ByteString key : keys) {
            add(read(key, user));
            // A transaction needs the permissions of both branches, and without compares it never takes this one.
            add(ApiJson.call(
                            AuthCall.SPACE,
                            TxnRequest.newBuilder()
                                    .addFailure(RequestOp.newBuilder()
                                            .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                                                    .setKey(key)))
                                    .build())
                    .by(user));
        }
    }

    private static AuthCall read(ByteString key, Credentials user) {
        return AuthCalls.of(
                RangeRequest.newBuilder().setKey(key).setCountOnly(true).build(), user);
    }

    private void addAsRoot(Message request) {
        add(AuthCalls.of(request, null));
    }

    private void add(Action request) {
        Optional.of(Operation.request(request)).filter(supported).ifPresent(requests::add);
    }

    @Override
    public Optional<Operation> pending() {
        return Optional.ofNullable(requests.peek());
    }

    @Override
    public void advance(Outcome<Answer> outcome) {
        requests.remove();
        if (outcome instanceof Outcome.Ok<Answer> ok
                && ok.value().told() instanceof AuthCall login
                && login.f().equals(AuthCall.LOGIN)
                && login.response() != null
                && login.response().has("token")) {
            tryKeys(new Credentials(login.user(), login.response().path("token").asText()));
        }
    }
}
