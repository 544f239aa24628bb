package io.minos.client.operation;

import com.google.protobuf.Message;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Credentials;
import io.minos.client.AuthRpcs;
import io.minos.client.Endpoint;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.WatchCreation;
import io.minos.etcd.api.*;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Creates and sends {@link AuthCall}s. */
public final class AuthCalls {
    /** Root's password in clusters that Minos starts and throws away. */
    public static final String ROOT_PASSWORD = "minos";

    private AuthCalls() {}

    /**
     * Returns the call that sends this request.
     *
     * @param as null if Minos itself sends it
     */
    public static AuthCall of(Message request, @Nullable Credentials as) {
        String rpc = request.getDescriptorForType().getName().replaceAll("^Auth(?=User|Role)|(Create)?Request$", "");
        return new AuthCall(rpc, ApiJson.json(request), as, null);
    }

    /** Returns the calls that turn authentication on in a new cluster, in their order. */
    public static List<AuthCall> enabling() {
        return List.of(
                of(
                        AuthUserAddRequest.newBuilder()
                                .setName(AuthCall.ROOT)
                                .setPassword(ROOT_PASSWORD)
                                .build(),
                        null),
                of(AuthRoleAddRequest.newBuilder().setName(AuthCall.ROOT).build(), null),
                of(
                        AuthUserGrantRoleRequest.newBuilder()
                                .setUser(AuthCall.ROOT)
                                .setRole(AuthCall.ROOT)
                                .build(),
                        null),
                of(AuthEnableRequest.getDefaultInstance(), null));
    }

    static CompletableFuture<Outcome<Answer>> perform(AuthCall call, Endpoint endpoint, boolean repeatsRefusedWatch) {
        CompletableFuture<? extends Outcome<? extends Message>> outcome = switch (call.rpc()) {
            case "Watch" ->
                WatchCreation.attempt(
                        endpoint,
                        ApiJson.merge(call.request(), WatchCreateRequest.newBuilder())
                                .build(),
                        repeatsRefusedWatch);
            case "Range" ->
                endpoint.call(
                        Rpc.RANGE,
                        ApiJson.merge(call.request(), RangeRequest.newBuilder()).build());
            case "LeaseTimeToLive" ->
                endpoint.call(
                        Rpc.LEASE_TIME_TO_LIVE,
                        ApiJson.merge(call.request(), LeaseTimeToLiveRequest.newBuilder())
                                .build());
            default -> send(AuthRpcs.named(call.rpc()).orElseThrow(() -> EtcdStore.unknown(call)), call, endpoint);
        };
        return outcome.thenApply(ended -> ended.map(response -> answer(call, response)));
    }

    @SuppressWarnings("unchecked") // The builder of a message builds that type of message.
    private static <Q extends Message, R extends Message> CompletableFuture<Outcome<R>> send(
            AuthRpcs.Method<Q, R> method, AuthCall call, Endpoint endpoint) {
        return endpoint.call(method.rpc(), (Q)
                ApiJson.merge(call.request(), method.request().toBuilder()).build());
    }

    /** Of a probe's response only the keys of a lease are recorded, since nothing judges the rest. */
    private static Answer answer(AuthCall call, Message response) {
        var json = ApiJson.response(response);
        return new Answer(call.answered(call.f().equals(AuthCall.PROBE) ? json.retain("keys") : json));
    }
}
