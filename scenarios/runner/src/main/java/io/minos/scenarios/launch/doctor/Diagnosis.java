package io.minos.scenarios.launch.doctor;

/**
 * What came of one thing that the doctor tried.
 *
 * @param subject what was tried, in a word
 * @param text what was seen; after a failure also what to change, and in further lines what was printed
 */
public record Diagnosis(Status status, String subject, String text) {
    /** Whether it works. */
    public enum Status {
        OK,
        FAILED,
        SKIPPED
    }

    static Diagnosis ok(String subject, String text) {
        return new Diagnosis(Status.OK, subject, text);
    }

    static Diagnosis failed(String subject, String seen, String remedy) {
        return new Diagnosis(Status.FAILED, subject, (seen.replaceFirst("\\.$", "") + ". " + remedy).strip());
    }

    static Diagnosis skipped(String subject, String reason) {
        return new Diagnosis(Status.SKIPPED, subject, reason);
    }
}
