package io.minos.checker.rule.etcd.auth;

import io.minos.checker.history.AuthCall;
import io.minos.checker.history.ByteText;
import io.minos.checker.model.etcd.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * One right that a request needs.
 *
 * @param range the keys to read or write
 * @param name the user to be, or the role to have
 * @param certain false if the store may or may not demand it: lacking it explains a denial, and does not forbid a success
 * @param shape the part of the request that needs it, if some version of etcd overlooks that part
 */
record RequiredRight(
        Kind kind,
        KeyRange range,
        String name,
        boolean certain,
        @Nullable String shape) {
    enum Kind {
        READ,
        WRITE,
        BE_USER,
        HAVE_ROLE,
        EXIST
    }

    static final RequiredRight ROOT = named(Kind.HAVE_ROLE, AuthCall.ROOT);
    /** Only etcd's newer versions refuse an unknown caller's request that touches no key. */
    static final RequiredRight KNOWN_USER = named(Kind.EXIST, "").uncertain();

    static RequiredRight named(Kind kind, String name) {
        return new RequiredRight(kind, KeyRange.all(), name, true, null);
    }

    /** etcd's documentation does not say who may use a range that ends at or before its start. */
    static RequiredRight to(Kind kind, KeyRange range) {
        return range.contains(range.key()) ? new RequiredRight(kind, range, "", true, null) : ROOT.uncertain();
    }

    RequiredRight uncertain() {
        return new RequiredRight(kind, range, name, false, shape);
    }

    RequiredRight shaped(String as) {
        return new RequiredRight(kind, range, name, certain, as);
    }

    @Override
    public String toString() {
        return switch (kind) {
            case READ -> "permission to read " + ByteText.escape(range.toString());
            case WRITE -> "permission to write " + ByteText.escape(range.toString());
            case BE_USER -> "the role root, or to be " + name;
            case HAVE_ROLE -> "the role " + (name.equals(AuthCall.ROOT) ? "" : "root or ") + name;
            case EXIST -> "a user";
        };
    }
}
