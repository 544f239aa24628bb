package io.minos.checker.history.imported;

import io.minos.checker.history.Datum;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides which failed operations are answers of the object ("the compare failed"), and which only did not happen
 * ("no quorum"). The first kind constrains the object's state, and the second does not.
 */
public final class Refusals {
    private static final Pattern COMPARE_FAILED = Pattern.compile(
            "(?i)\\W*(precondition|key.does.not.exist|(key.)?not.?found|no.such.key|(cas|compare|test).failed|\\S*mismatch).*",
            Pattern.DOTALL);
    private static final Pattern NOT_ATTEMPTED = Pattern.compile(
            "(?i)unavailable|time-?out|timed.out|leader|quorum|connect|abort|conflict|not.supported|malformed|node-not-found");

    private final Set<String> fs;
    private final boolean unknownErrorsAreAnswers;

    private Refusals(Set<String> fs, boolean unknownErrorsAreAnswers) {
        this.fs = Set.copyOf(fs);
        this.unknownErrorsAreAnswers = unknownErrorsAreAnswers;
    }

    /** The failures of these operations are answers, unless the error says that the store did not get to look. */
    public static Refusals of(Set<String> fs) {
        return new Refusals(fs, true);
    }

    /**
     * The format's {@linkplain Format#refused refusals}, where they have no error or one that says that the compare
     * failed.
     */
    public static Refusals byDefault(Format format) {
        return new Refusals(format.refused(), false);
    }

    /** Returns whether the operation failed, and its error does not rule out that the store looked and said no. */
    public static boolean mayBeAnswer(Recorded operation) {
        return operation.failed() && of(Set.of(operation.f())).includes(operation);
    }

    public boolean includes(Recorded failed) {
        if (!fs.contains(failed.f())) return false;
        String error = error(failed);
        if (error.isEmpty() || COMPARE_FAILED.matcher(error).matches()) return true;
        return unknownErrorsAreAnswers && !NOT_ATTEMPTED.matcher(error).find();
    }

    /** Maelstrom's error 20 says more than that the compare failed. */
    public static boolean keyWasMissing(Recorded operation) {
        return operation.failed() && error(operation).matches("(?s)\\W*key-does-not-exist.*");
    }

    /** Old logs have the error in the place of the value. */
    private static String error(Recorded failed) {
        if (!failed.error().equals(Datum.NIL)) return failed.error().toString();
        boolean inPlaceOfValue = failed.asked() instanceof Datum.Items && failed.answered() instanceof Datum.Scalar;
        return inPlaceOfValue && !failed.answered().equals(Datum.of("false"))
                ? failed.answered().toString()
                : "";
    }
}
