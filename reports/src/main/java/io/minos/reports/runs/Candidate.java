package io.minos.reports.runs;

/**
 * One build of a store: what a gate decides about.
 *
 * @param store empty if the run does not name it
 * @param version empty if the program does not tell it
 * @param sha256 of its program, in hex; empty if the run did not record it
 */
public record Candidate(String store, String version, String sha256) {
    /** What stands for the digest of a build whose runs have none. */
    public static final String NO_DIGEST = "none";

    private static final int SHORT_DIGITS = 12;

    /** Returns {@code etcd 3.6.17}. */
    public String name() {
        return ((store.isEmpty() ? "an unnamed store" : store) + " " + version).strip();
    }

    /** Returns {@code etcd 3.6.17@205189dc1ce9}, as {@code --candidate} and policies take it. */
    public String id() {
        return name() + "@" + (sha256.isEmpty() ? NO_DIGEST : abbreviated(sha256));
    }

    /** Returns the first digits of a SHA-256. */
    public static String abbreviated(String sha256) {
        return sha256.substring(0, Math.min(SHORT_DIGITS, sha256.length()));
    }
}
