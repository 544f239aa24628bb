package io.minos.scenarios.sim;

import com.google.protobuf.Message;
import io.minos.etcd.api.AuthRoleGetRequest;
import io.minos.etcd.api.AuthRoleGetResponse;
import io.minos.etcd.api.AuthRoleListRequest;
import io.minos.etcd.api.AuthRoleListResponse;
import io.minos.etcd.api.AuthUserAddRequest;
import io.minos.etcd.api.AuthUserChangePasswordRequest;
import io.minos.etcd.api.AuthUserGetRequest;
import io.minos.etcd.api.AuthUserGetResponse;
import io.minos.etcd.api.AuthUserListRequest;
import io.minos.etcd.api.AuthUserListResponse;
import io.minos.etcd.api.AuthenticateRequest;
import io.minos.etcd.api.User;
import io.minos.node.apply.Authenticate;
import io.minos.node.apply.Command;
import io.minos.node.apply.UserAdd;
import io.minos.node.apply.UserChangePassword;
import io.minos.node.auth.Access;
import io.minos.node.auth.AuthState;
import io.minos.node.auth.Claim;
import io.minos.node.outcome.EtcdError;
import io.minos.node.replica.Effects.Outcome.Granted;
import io.minos.node.replica.Event;
import java.util.Optional;
import java.util.function.Function;

/** What a member makes of requests about users and roles, as {@code runtime.AuthCalls} does it; passwords stand for their hashes. */
final class AuthRequests {
    private static final String TOKEN_PREFIX = "sim";

    private AuthRequests() {}

    static boolean isOne(Message request) {
        return request.getDescriptorForType().getName().startsWith("Auth");
    }

    static Requests.Made made(Message request, Claim claim) {
        if (request instanceof AuthUserGetRequest get) {
            return read(claim, access -> access.userGet(get.getName()), EtcdError.USER_NOT_FOUND, auth -> auth.user(get.getName())
                    .map(user -> AuthUserGetResponse.newBuilder().addAllRoles(user.getRolesList()).build()));
        } else if (request instanceof AuthRoleGetRequest get) {
            return read(claim, access -> access.roleGet(get.getRole()), EtcdError.ROLE_NOT_FOUND, auth -> auth.role(get.getRole())
                    .map(role -> AuthRoleGetResponse.newBuilder().addAllPerm(role.getKeyPermissionList()).build()));
        } else if (request instanceof AuthUserListRequest) {
            return read(claim, Access::admin, EtcdError.USER_NOT_FOUND,
                    auth -> Optional.of(AuthUserListResponse.newBuilder().addAllUsers(auth.users().keySet()).build()));
        } else if (request instanceof AuthRoleListRequest) {
            return read(claim, Access::admin, EtcdError.ROLE_NOT_FOUND,
                    auth -> Optional.of(AuthRoleListResponse.newBuilder().addAllRoles(auth.roles().keySet()).build()));
        }
        return request instanceof AuthenticateRequest authenticate
                ? new Requests.Made.Call(call -> new Event.Read(call, claim), granted -> checked(authenticate, granted, claim))
                : Requests.proposed(Optional.empty(), claim, command(request));
    }

    /** @param missing the error if there is no response */
    private static Requests.Made read(Claim claim, Function<Access, Optional<EtcdError>> right, EtcdError missing,
            Function<AuthState, Optional<Message>> response) {
        return new Requests.Made.Call(call -> new Event.Read(call, claim), granted -> right.apply(granted.access())
                .<Requests.Made>map(Requests.Made.Refused::new)
                .or(() -> response.apply(granted.access().auth()).map(Requests.Made.Done::new))
                .orElseGet(() -> new Requests.Made.Refused(missing)));
    }

    /** The token is given out by an entry, which holds only if users and roles have not changed since the password was checked. */
    private static Requests.Made checked(AuthenticateRequest request, Granted granted, Claim claim) {
        AuthState auth = granted.access().auth();
        if (!auth.isEnabled()) {
            return new Requests.Made.Refused(EtcdError.AUTH_NOT_ENABLED);
        }
        Optional<User> user = auth.user(request.getName());
        if (user.isEmpty() || !user.get().getPassword().equals(request.getPasswordBytes())) {
            return new Requests.Made.Refused(EtcdError.AUTH_FAILED);
        }
        return Requests.proposed(Optional.empty(), claim, Command.newBuilder().setAuthenticate(Authenticate.newBuilder()
                .setName(request.getName()).setCheckedRevision(auth.revision()).setTokenPrefix(TOKEN_PREFIX)));
    }

    private static Command.Builder command(Message request) {
        if (request instanceof AuthUserAddRequest add) {
            return Command.newBuilder().setUserAdd(UserAdd.newBuilder().setName(add.getName()).setPasswordHash(add.getPasswordBytes()).setOptions(add.getOptions()));
        } else if (request instanceof AuthUserChangePasswordRequest change) {
            return Command.newBuilder().setUserChangePassword(UserChangePassword.newBuilder().setName(change.getName()).setPasswordHash(change.getPasswordBytes()));
        }
        return Requests.command(request);
    }
}
