package io.minos.reports.runs;

import java.util.Locale;

/**
 * Names builds, in a policy's {@code targets} or after {@code --candidate}: {@code etcd}, {@code etcd 3.6},
 * {@code etcd 3.6.17@205189dc}.
 *
 * @param name a store, with a version or the beginning of one; empty for any
 * @param sha256 the beginning of the program's digest, or {@value Candidate#NO_DIGEST}; empty for any
 */
public record CandidatePattern(String name, String sha256) {
    public static final CandidatePattern ANY = new CandidatePattern("", "");

    /** @throws IllegalArgumentException if the text names nothing, or what follows the {@code @} is no digest */
    public static CandidatePattern parse(String text) {
        int at = text.lastIndexOf('@');
        String name = (at < 0 ? text : text.substring(0, at)).strip();
        String sha256 = at < 0 ? "" : text.substring(at + 1).strip().toLowerCase(Locale.ROOT);
        if (at < 0 ? name.isEmpty() : !sha256.matches("[0-9a-f]{8,64}|" + Candidate.NO_DIGEST)) {
            throw new IllegalArgumentException(text);
        }
        return new CandidatePattern(name, sha256);
    }

    public boolean hasDigest() {
        return !sha256.isEmpty() && !sha256.equals(Candidate.NO_DIGEST);
    }

    public boolean matches(Candidate candidate) {
        boolean digestFits = sha256.equals(Candidate.NO_DIGEST)
                ? candidate.sha256().isEmpty()
                : candidate.sha256().startsWith(sha256);
        return digestFits && (name.isEmpty() || nameFits(candidate.name()));
    }

    /** {@code etcd 3.5.36} is of {@code etcd}, of {@code etcd 3.5} and of itself, and not of {@code etcd 3.5.3}. */
    private boolean nameFits(String full) {
        return full.regionMatches(true, 0, name, 0, name.length())
                && (full.length() == name.length() || " .".indexOf(full.charAt(name.length())) >= 0);
    }

    @Override
    public String toString() {
        return sha256.isEmpty() ? name : name + "@" + sha256;
    }
}
