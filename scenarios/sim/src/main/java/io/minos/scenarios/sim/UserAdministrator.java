package io.minos.scenarios.sim;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.client.Rpc;
import io.minos.etcd.api.AuthDisableRequest;
import io.minos.etcd.api.AuthEnableRequest;
import io.minos.etcd.api.AuthEnableResponse;
import io.minos.etcd.api.AuthRoleAddRequest;
import io.minos.etcd.api.AuthRoleDeleteRequest;
import io.minos.etcd.api.AuthRoleGrantPermissionRequest;
import io.minos.etcd.api.AuthRoleRevokePermissionRequest;
import io.minos.etcd.api.AuthUserAddRequest;
import io.minos.etcd.api.AuthUserChangePasswordRequest;
import io.minos.etcd.api.AuthUserDeleteRequest;
import io.minos.etcd.api.AuthUserGrantRoleRequest;
import io.minos.etcd.api.AuthUserRevokeRoleRequest;
import io.minos.etcd.api.Permission;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Gives each {@link Tenant} a role with all rights on the tenant's keys, takes something of it away now and then, and gives it
 * back a little later; once in a while authentication is off for as long. In the history as {@code auth} calls.
 */
final class UserAdministrator {
    static final String PREFIX = "a/";
    /** A user has the one or the other. */
    static final List<String> PASSWORDS = List.of("first", "second");
    private static final String ROOT = "root";
    private static final long REST_NANOS = Duration.ofMillis(600).toNanos();
    private static final int DISABLED_ONE_IN = 10;
    /** Any change: a member goes by the request alone. */
    private static final Rpc<Message, Message> CHANGE = new Rpc<>("/v3/auth", AuthEnableResponse.getDefaultInstance(), request -> false, false);

    private final SimulatedSystem system;
    private final Duration timeout;
    private final RandomGenerator random;
    private final List<String> users;
    private boolean ended;

    UserAdministrator(SimulatedSystem system, List<String> users, Duration timeout) {
        this.system = system;
        this.users = users;
        this.timeout = timeout;
        this.random = system.cluster().randomness().stream("users", 0);
    }

    static String prefix(String user) {
        return PREFIX + user + "/";
    }

    /** From now on until {@link #end} things change. */
    void begin() {
        system.agenda().after(random.nextLong(2 * REST_NANOS), () -> {
            if (!ended) {
                String user = users.get(random.nextInt(users.size()));
                carryOut(List.of(disturbance(user)), system::members, () -> system.agenda().after(random.nextLong(2 * REST_NANOS), () -> repair(user)));
            }
        });
    }

    private void repair(String user) {
        if (!ended) {
            List<Message> changes = new ArrayList<>(complete(user));
            changes.add(AuthEnableRequest.getDefaultInstance());
            carryOut(changes, system::members, this::begin);
        }
    }

    void end() {
        ended = true;
    }

    /** All users with all that is theirs, and authentication on: each of these is tried once. */
    void complete(Supplier<? extends Collection<Long>> members, Runnable then) {
        List<Message> changes = new ArrayList<>();
        changes.add(AuthUserAddRequest.newBuilder().setName(ROOT).setPassword(ROOT).build());
        changes.add(AuthUserGrantRoleRequest.newBuilder().setUser(ROOT).setRole(ROOT).build());
        users.forEach(user -> changes.addAll(complete(user)));
        changes.add(AuthEnableRequest.getDefaultInstance());
        carryOut(changes, members, then);
    }

    private List<Message> complete(String user) {
        return List.of(AuthRoleAddRequest.newBuilder().setName(role(user)).build(),
                grant(role(user), user),
                AuthUserAddRequest.newBuilder().setName(user).setPassword(PASSWORDS.get(0)).build(),
                AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role(user)).build());
    }

    /** All rights on that user's keys. */
    static AuthRoleGrantPermissionRequest grant(String role, String owner) {
        return AuthRoleGrantPermissionRequest.newBuilder().setName(role)
                .setPerm(Permission.newBuilder().setPermType(Permission.Type.READWRITE).setKey(first(owner)).setRangeEnd(end(owner))).build();
    }

    static String role(String user) {
        return "role-" + user;
    }

    static ByteString first(String user) {
        return ByteString.copyFromUtf8(prefix(user));
    }

    /** The first key behind. */
    static ByteString end(String user) {
        return ByteString.copyFromUtf8(PREFIX + user + "0");
    }

    private Message disturbance(String user) {
        if (random.nextInt(DISABLED_ONE_IN) == 0) {
            return AuthDisableRequest.getDefaultInstance();
        }
        String neighbour = users.get(random.nextInt(users.size()));
        return switch (random.nextInt(8)) {
            case 0 -> AuthRoleRevokePermissionRequest.newBuilder().setRole(role(user)).setKey(first(user)).setRangeEnd(end(user)).build();
            case 1 -> AuthUserRevokeRoleRequest.newBuilder().setName(user).setRole(role(user)).build();
            case 2 -> AuthRoleDeleteRequest.newBuilder().setRole(role(user)).build();
            case 3 -> AuthUserChangePasswordRequest.newBuilder().setName(user).setPassword(PASSWORDS.get(random.nextInt(2))).build();
            case 4 -> grant(role(user), neighbour);
            case 5 -> AuthRoleRevokePermissionRequest.newBuilder().setRole(role(user)).setKey(first(neighbour)).setRangeEnd(end(neighbour)).build();
            default -> AuthUserDeleteRequest.newBuilder().setName(user).build();
        };
    }

    /** One after the other, each at a member by chance; what is refused was so already. */
    private void carryOut(List<Message> changes, Supplier<? extends Collection<Long>> members, Runnable then) {
        next(new ArrayDeque<>(changes), members, then);
    }

    private void next(Deque<Message> left, Supplier<? extends Collection<Long>> members, Runnable then) {
        if (left.isEmpty()) {
            then.run();
            return;
        }
        List<Long> choice = List.copyOf(members.get());
        call(choice.get(random.nextInt(choice.size())), left.removeFirst(), () -> next(left, members, then));
    }

    private void call(long member, Message change, Runnable then) {
        String name = change.getDescriptorForType().getName();
        system.call(Caller.ROOT, member, timeout, "auth", JsonNodeFactory.instance.objectNode().put("change", name.substring(0, name.length() - "Request".length())),
                CHANGE, change, outcome -> then.run());
    }
}
