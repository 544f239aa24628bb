package io.minos.scenarios.store.nats;

import io.minos.nemesis.fault.OperatorAction;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What Minos can ask of a server of some version. A version that cannot be read counts as a current one. */
record NatsVersion(String text) {
    private static final Pattern NUMBERS = Pattern.compile("2\\.(\\d{1,9})(?:\\.(\\d{1,9}))?\\b");

    /** Returns why it cannot be tested. A range needs a consumer with several filters. */
    Optional<String> refusal() {
        return isBefore(10, 0)
                ? Optional.of("NATS " + text + ", which is too old: 2.10 and newer can be tested")
                : Optional.empty();
    }

    /** Returns whether a write can depend on the revision of another key. Older servers ignore that header. */
    boolean comparesOtherKeys() {
        return !isBefore(11, 0);
    }

    /**
     * A leader can step down for a given successor since 2.11.0. Messages can have a TTL since then too, but an
     * existing stream can allow that only since 2.11.2.
     */
    boolean supports(OperatorAction action) {
        return switch (action) {
            case SNAPSHOT, COMPACT -> true;
            case EXPIRE -> !isBefore(11, 2);
            default -> !isBefore(11, 0);
        };
    }

    /** A version without a patch number, such as the tag of an image, stands for the latest patch. */
    private boolean isBefore(int minor, int patch) {
        Matcher found = NUMBERS.matcher(text);
        if (!found.lookingAt()) {
            return false;
        }
        int ownMinor = Integer.parseInt(found.group(1));
        return ownMinor < minor
                || (ownMinor == minor && found.group(2) != null && Integer.parseInt(found.group(2)) < patch);
    }
}
