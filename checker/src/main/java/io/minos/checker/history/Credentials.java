package io.minos.checker.history;

import org.jspecify.annotations.Nullable;

/**
 * What a request shows about its sender. A request without any in the history is Minos's own, which is root's if
 * authentication is on.
 *
 * @param user empty if the request is anonymous
 * @param token from a login of the user; empty if the user is the common name of the client's certificate
 */
public record Credentials(
        @Action.Flag String user, @Action.Flag String token) {
    /** Those of a request that shows no token, and no certificate that names a user. */
    public static final Credentials ANONYMOUS = new Credentials("", "");

    /** Returns those of a client whose certificate has the user's name as its common name. */
    public static Credentials certificate(String user) {
        return new Credentials(user, "");
    }

    /** Returns the credentials of a request; null if it is Minos's own. */
    public static @Nullable Credentials of(Action action) {
        return action instanceof ApiCall call ? call.as() : action instanceof AuthCall call ? call.as() : null;
    }

    public boolean isAnonymous() {
        return user.isEmpty();
    }

    public boolean isCertificate() {
        return !user.isEmpty() && token.isEmpty();
    }

    /** Returns whether the token is a JSON Web Token, which has three parts and carries its user and revision. */
    public boolean isSigned() {
        return token.chars().filter(c -> c == '.').count() == 2;
    }

    @Override
    public String toString() {
        return isAnonymous() ? "anonymously" : "as " + user + (isCertificate() ? " by certificate" : "");
    }
}
