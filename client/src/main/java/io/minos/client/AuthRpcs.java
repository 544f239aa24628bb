package io.minos.client;

import com.google.protobuf.Message;
import io.minos.etcd.api.*;
import java.util.Map;
import java.util.Optional;

/** The calls of etcd's Auth service, by their names in {@code rpc.proto}. */
public final class AuthRpcs {
    /** A call with an empty request of its type. */
    public record Method<Q extends Message, R extends Message>(Rpc<Q, R> rpc, Q request) {}

    private static final Map<String, Method<?, ?>> METHODS = Map.ofEntries(
            Map.entry("Authenticate", new Method<>(Rpc.AUTHENTICATE, AuthenticateRequest.getDefaultInstance())),
            method(
                    "AuthEnable",
                    "enable",
                    AuthEnableRequest.getDefaultInstance(),
                    AuthEnableResponse.getDefaultInstance()),
            method(
                    "AuthDisable",
                    "disable",
                    AuthDisableRequest.getDefaultInstance(),
                    AuthDisableResponse.getDefaultInstance()),
            method(
                    "UserAdd",
                    "user/add",
                    AuthUserAddRequest.getDefaultInstance(),
                    AuthUserAddResponse.getDefaultInstance()),
            method(
                    "UserGet",
                    "user/get",
                    AuthUserGetRequest.getDefaultInstance(),
                    AuthUserGetResponse.getDefaultInstance()),
            method(
                    "UserList",
                    "user/list",
                    AuthUserListRequest.getDefaultInstance(),
                    AuthUserListResponse.getDefaultInstance()),
            method(
                    "UserDelete",
                    "user/delete",
                    AuthUserDeleteRequest.getDefaultInstance(),
                    AuthUserDeleteResponse.getDefaultInstance()),
            method(
                    "UserChangePassword",
                    "user/changepw",
                    AuthUserChangePasswordRequest.getDefaultInstance(),
                    AuthUserChangePasswordResponse.getDefaultInstance()),
            method(
                    "UserGrantRole",
                    "user/grant",
                    AuthUserGrantRoleRequest.getDefaultInstance(),
                    AuthUserGrantRoleResponse.getDefaultInstance()),
            method(
                    "UserRevokeRole",
                    "user/revoke",
                    AuthUserRevokeRoleRequest.getDefaultInstance(),
                    AuthUserRevokeRoleResponse.getDefaultInstance()),
            method(
                    "RoleAdd",
                    "role/add",
                    AuthRoleAddRequest.getDefaultInstance(),
                    AuthRoleAddResponse.getDefaultInstance()),
            method(
                    "RoleGet",
                    "role/get",
                    AuthRoleGetRequest.getDefaultInstance(),
                    AuthRoleGetResponse.getDefaultInstance()),
            method(
                    "RoleList",
                    "role/list",
                    AuthRoleListRequest.getDefaultInstance(),
                    AuthRoleListResponse.getDefaultInstance()),
            method(
                    "RoleDelete",
                    "role/delete",
                    AuthRoleDeleteRequest.getDefaultInstance(),
                    AuthRoleDeleteResponse.getDefaultInstance()),
            method(
                    "RoleGrantPermission",
                    "role/grant",
                    AuthRoleGrantPermissionRequest.getDefaultInstance(),
                    AuthRoleGrantPermissionResponse.getDefaultInstance()),
            method(
                    "RoleRevokePermission",
                    "role/revoke",
                    AuthRoleRevokePermissionRequest.getDefaultInstance(),
                    AuthRoleRevokePermissionResponse.getDefaultInstance()));

    private AuthRpcs() {}

    /** Returns the call of this name, if the service has one. */
    public static Optional<Method<?, ?>> named(String name) {
        return Optional.ofNullable(METHODS.get(name));
    }

    private static Map.Entry<String, Method<?, ?>> method(String name, String path, Message request, Message response) {
        boolean readOnly = name.endsWith("Get") || name.endsWith("List");
        return Map.entry(name, new Method<>(new Rpc<>("/v3/auth/" + path, response, any -> readOnly, false), request));
    }
}
