package io.minos.checker.rule.etcd.auth;

import io.minos.checker.history.AuthCall;
import io.minos.checker.history.ByteText;
import io.minos.checker.model.etcd.KeyRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a user may do: the union of the permissions of the user's roles. The role {@code root} permits everything.
 *
 * @param unrestricted whether the user has that role, or authentication is off
 * @param readable sorted by their first key, as {@code writable} is
 */
record UserRights(
        String user,
        boolean exists,
        boolean unrestricted,
        List<String> roles,
        List<KeyRange> readable,
        List<KeyRange> writable) {
    private static final String ZERO = "\0";

    static UserRights of(String user, Bound bound) {
        AuthStore store = bound.store();
        boolean exists = bound.holds(new AuthStore.User(user), value -> !value.equals(AuthStore.ABSENT));
        List<String> roles = store.memberships(user).stream()
                .filter(membership -> exists && bound.holds(membership, AuthStore.PRESENT::equals))
                .map(AuthStore.Membership::role)
                .toList();
        List<KeyRange> readable = new ArrayList<>();
        List<KeyRange> writable = new ArrayList<>();
        roles.stream()
                .flatMap(role -> store.permissions(role).stream())
                .sorted(Comparator.comparing(permission -> permission.range().key()))
                .forEach(permission -> {
                    if (bound.holds(permission, type -> type.contains("READ"))) {
                        readable.add(permission.range());
                    }
                    if (bound.holds(permission, type -> type.contains("WRITE"))) {
                        writable.add(permission.range());
                    }
                });
        boolean isOff = bound.holds(new AuthStore.Enabled(), AuthStore.ABSENT::equals);
        return new UserRights(user, exists, isOff || roles.contains(AuthCall.ROOT), roles, readable, writable);
    }

    /**
     * A bound on everybody's rights at an index.
     *
     * @param ignoredOperation a change that does not count, because it is the one to be permitted
     * @param upper true for all that a user can have had, false for what a user certainly had
     */
    record Bound(AuthStore store, long index, long ignoredOperation, boolean upper) {
        boolean holds(AuthStore.Fact fact, Predicate<String> condition) {
            Set<String> values = store.of(fact).at(index, ignoredOperation);
            return upper ? values.stream().anyMatch(condition) : values.stream().allMatch(condition);
        }
    }

    boolean permit(RequiredRight right) {
        return unrestricted
                || switch (right.kind()) {
                    case READ -> cover(readable, right.range());
                    case WRITE -> cover(writable, right.range());
                    case BE_USER -> user.equals(right.name());
                    case HAVE_ROLE -> roles.contains(right.name());
                    case EXIST -> exists;
                };
    }

    /** Returns whether the ranges together hold every key of another, whether it exists or not. */
    private static boolean cover(List<KeyRange> ranges, KeyRange wanted) {
        String next = wanted.key();
        for (KeyRange range : ranges) {
            if (range.contains(next)) {
                if (range.end().equals(ZERO)) {
                    return true;
                }
                next = range.end().isEmpty() ? range.key() + ZERO : range.end();
            }
        }
        return !next.equals(wanted.key()) && !wanted.contains(next);
    }

    @Override
    public String toString() {
        if (!exists || unrestricted) {
            return unrestricted ? "everything" : "nothing, since there is no such user";
        }
        return ByteText.escape("read " + words(readable) + "; write " + words(writable));
    }

    private static String words(List<KeyRange> ranges) {
        return ranges.isEmpty()
                ? "nothing"
                : String.join(
                        ", ", ranges.stream().map(KeyRange::toString).distinct().toList());
    }
}
