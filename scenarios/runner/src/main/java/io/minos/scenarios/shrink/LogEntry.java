package io.minos.scenarios.shrink;

/** An entry of a node's log that was chosen for a draft. */
record LogEntry(String text) {
    /** Returns its lines without passwords, each cut to a length that a tracker can show. */
    String quoted() {
        return DraftText.lines(text);
    }
}
