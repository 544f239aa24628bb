package io.minos.checker.verdict;

/**
 * A kind of anomaly that a check states itself, with the words that the console, the reports and the draft of a bug
 * report use for it. The result file keeps these words, so a reader of the file does not need the check.
 *
 * @param id the {@link Anomaly#kind()}, which fingerprints and waivers name, such as {@code lost-message}
 * @param name the usual name, such as {@code Lost message}
 * @param clause what the store did, such as {@code an acknowledged message is never dequeued}
 * @param expected a sentence that says what the guarantee demands
 */
public record AnomalyKind(String id, String name, String clause, String expected) {}
