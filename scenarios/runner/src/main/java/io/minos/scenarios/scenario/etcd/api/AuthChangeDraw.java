package io.minos.scenarios.scenario.etcd.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.checker.history.AuthCall;
import io.minos.etcd.api.*;
import io.minos.scenarios.scenario.etcd.api.Accounts.Account;
import java.util.Optional;
import java.util.stream.Stream;

/** Draws one request of the Auth service about a drawn user and role. Some of them must fail. */
final class AuthChangeDraw {
    /** Only the user in this slot ever gets the role root, so that every change by another user must be denied. */
    static final int ROOT_SLOT = 0;

    private static final int PERMISSIONS_MAX = 4;

    private final Accounts accounts;
    private final Operands draw;
    private final String newPassword;
    private final Account user;
    private final Account role;

    AuthChangeDraw(Accounts accounts, Operands draw, long serial) {
        this.accounts = accounts;
        this.draw = draw;
        this.newPassword = "p" + serial;
        this.user = draw.oneOf(accounts.users());
        this.role = draw.oneOf(accounts.roles());
    }

    /** Returns what the administrator does next: delete what is retired, add what is missing, or change anything. */
    Message ofAdministrator() {
        if (!accounts.retired().isEmpty()) {
            return delete(accounts.retired().get(0));
        }
        return (draw.percent(75) ? missing() : Optional.<Message>empty()).orElseGet(this::change);
    }

    private Optional<Message> missing() {
        return Stream.concat(accounts.roles().stream(), accounts.users().stream())
                .filter(account -> !account.exists())
                .findFirst()
                .map(this::add)
                .or(() -> accounts.roles().stream()
                        .filter(any -> any.permissions().isEmpty())
                        .findFirst()
                        .map(this::grantPermission))
                .or(() -> accounts.users().stream()
                        .filter(any -> any.granted().isEmpty())
                        .findFirst()
                        .map(any -> grantRole(any, role.name())));
    }

    /** Returns an attempt of a user to change something, or to turn authentication off. */
    Message ofUser() {
        return draw.percent(25) ? AuthDisableRequest.getDefaultInstance() : change();
    }

    private Message change() {
        int kind = draw.below(100);
        if (kind < 45) {
            return draw.below(PERMISSIONS_MAX + 1) >= role.permissions().size()
                    ? grantPermission(role)
                    : revokePermission();
        } else if (kind < 65) {
            return grantRole(user, user.slot() == ROOT_SLOT && draw.percent(30) ? AuthCall.ROOT : role.name());
        } else if (kind < 82) {
            String revoked = user.granted().isEmpty() || draw.percent(15) ? role.name() : draw.oneOf(user.granted());
            return AuthUserRevokeRoleRequest.newBuilder()
                    .setName(user.name())
                    .setRole(revoked)
                    .build();
        } else if (kind < 90) {
            // etcd accepts a new password for a user without one, and ignores it.
            return user.exists() && user.password().isEmpty()
                    ? delete(user)
                    : AuthUserChangePasswordRequest.newBuilder()
                            .setName(user.name())
                            .setPassword(newPassword)
                            .build();
        }
        Account either = draw.percent(50) ? user : role;
        return kind < 96 ? delete(either) : kind < 99 ? add(either) : AuthEnableRequest.getDefaultInstance();
    }

    /** Returns a get or a list, which is often about the caller. */
    Message get(Account caller) {
        int kind = draw.below(10);
        if (kind < 4) {
            return AuthUserGetRequest.newBuilder()
                    .setName((draw.percent(50) ? caller : user).name())
                    .build();
        } else if (kind < 8) {
            return AuthRoleGetRequest.newBuilder().setRole(role.name()).build();
        }
        return kind < 9 ? AuthUserListRequest.getDefaultInstance() : AuthRoleListRequest.getDefaultInstance();
    }

    private Message add(Account account) {
        if (!account.isUser()) {
            return AuthRoleAddRequest.newBuilder().setName(account.name()).build();
        }
        AuthUserAddRequest.Builder add = AuthUserAddRequest.newBuilder().setName(account.name());
        boolean hasPassword = account.slot() == ROOT_SLOT || draw.percent(75);
        return (hasPassword
                        ? add.setPassword(newPassword)
                        : add.setOptions(UserAddOptions.newBuilder().setNoPassword(true)))
                .build();
    }

    private static Message delete(Account account) {
        return account.isUser()
                ? AuthUserDeleteRequest.newBuilder().setName(account.name()).build()
                : AuthRoleDeleteRequest.newBuilder().setRole(account.name()).build();
    }

    private static Message grantRole(Account to, String granted) {
        return AuthUserGrantRoleRequest.newBuilder()
                .setUser(to.name())
                .setRole(granted)
                .build();
    }

    /**
     * A role never gets two ranges with the same first key. etcd looks only at the first of them when it replaces a
     * permission (auth/store.go, RoleGrantPermission), and its documentation does not say what then holds.
     */
    private Message grantPermission(Account to) {
        Permission drawn = permission();
        Permission range = to.permissions().stream()
                .filter(old -> old.getKey().equals(drawn.getKey()))
                .findFirst()
                .orElse(drawn);
        return AuthRoleGrantPermissionRequest.newBuilder()
                .setName(to.name())
                .setPerm(range.toBuilder().setPermTypeValue(Math.min(draw.below(4), Permission.Type.READWRITE_VALUE)))
                .build();
    }

    private Message revokePermission() {
        Permission revoked = draw.percent(10) ? permission() : draw.oneOf(role.permissions());
        return AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(role.name())
                .setKey(revoked.getKey())
                .setRangeEnd(revoked.getRangeEnd())
                .build();
    }

    /** Returns a permission on a single key, a range, or all keys from one on. */
    private Permission permission() {
        ByteString key = draw.percent(25) ? draw.spaceStart() : draw.validKey();
        int kind = draw.below(10);
        ByteString end = kind < 2 ? ByteString.EMPTY : draw.end(key);
        boolean isEmpty =
                !end.isEmpty() && ByteString.unsignedLexicographicalComparator().compare(end, key) <= 0;
        return Permission.newBuilder()
                .setKey(key)
                .setRangeEnd(isEmpty || kind == 9 ? Operands.bytes("\0") : end)
                .build();
    }
}
