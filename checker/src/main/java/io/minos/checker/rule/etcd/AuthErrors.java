package io.minos.checker.rule.etcd;

import java.util.Set;

/** The names of the errors with which etcd refuses a request because of its users and roles. */
public final class AuthErrors {
    public static final String DENIED = "permission-denied";
    public static final String NO_USER = "user-name-empty";
    public static final String OLD_REVISION = "auth-revision-old";
    public static final String INVALID_TOKEN = "invalid-token";
    /** The errors that any request of a user can get. */
    public static final Set<String> OF_CALLER = Set.of(DENIED, NO_USER, OLD_REVISION, INVALID_TOKEN);
    /** The errors of the Auth service itself. */
    public static final Set<String> OF_SERVICE = Set.of(
            "login-failed",
            "user-exists",
            "user-not-found",
            "role-exists",
            "role-not-found",
            "role-not-granted",
            "permission-not-granted");

    private AuthErrors() {}

    public static boolean contains(String error) {
        return OF_CALLER.contains(error) || OF_SERVICE.contains(error);
    }
}
