package io.minos.scenarios.store.nats;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What Minos can ask of a server of some version. A version that cannot be read counts as a current one. */
record NatsVersion(String text) {
    private static final Pattern MINOR = Pattern.compile("2\\.(\\d{1,9})\\b");

    /** Returns why it cannot be tested. A range needs a consumer with several filters. */
    Optional<String> refusal() {
        return isBefore(10) ? Optional.of("NATS " + text + ", which is too old: 2.10 and newer can be tested")
                : Optional.empty();
    }

    /** Returns whether a write can depend on the revision of another key. Older servers ignore that header. */
    boolean comparesOtherKeys() {
        return !isBefore(11);
    }

    /** Returns whether a message can have a TTL, and a leader can step down for a given successor. */
    boolean hasAllOperatorActions() {
        return !isBefore(11);
    }

    private boolean isBefore(int minor) {
        Matcher found = MINOR.matcher(text);
        return found.lookingAt() && Integer.parseInt(found.group(1)) < minor;
    }
}
