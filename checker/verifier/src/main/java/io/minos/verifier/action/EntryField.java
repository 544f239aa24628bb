package io.minos.verifier.action;

import io.minos.verifier.store.KeyEntry;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The fields by which etcd compares and sorts keys, under their names in {@code rpc.proto}. */
public enum EntryField implements Comparator<KeyEntry> {
    KEY,
    VERSION,
    CREATE,
    MOD,
    VALUE,
    LEASE;

    /** A history writes {@code 17x…4096} for {@code 17x} padded with {@code x} to 4,096 bytes, at most 16 MiB. */
    private static final Pattern PADDED = Pattern.compile("([^…]*)([^…])…(\\d{1,7}|1[0-6]\\d{6})");

    @Override
    public int compare(KeyEntry one, KeyEntry other) {
        return switch (this) {
            case KEY -> one.key().compareTo(other.key());
            case VERSION -> Long.compare(one.version(), other.version());
            case CREATE -> Long.compare(one.create(), other.create());
            case MOD -> Long.compare(one.mod(), other.mod());
            case VALUE ->
                one.value().equals(other.value()) ? 0 : expand(one.value()).compareTo(expand(other.value()));
            case LEASE -> Long.compare(one.lease(), other.lease());
        };
    }

    /** Returns the bytes that a text of etcd's API stands for, one character each. */
    public static String expand(String text) {
        if (text.indexOf('…') < 0) return text;
        Matcher padded = PADDED.matcher(text);
        if (!padded.matches()) return text;
        return padded.group(1) + padded.group(2).repeat(Math.max(1, Integer.parseInt(padded.group(3)) - padded.end(1)));
    }
}
