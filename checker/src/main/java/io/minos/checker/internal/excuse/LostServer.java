package io.minos.checker.internal.excuse;

import java.util.regex.Pattern;

/** Recognizes the errors with which a client says that it has lost its server, or cannot find it. */
final class LostServer {
    private static final Pattern WORDS = Pattern.compile("(?i)connect|socket|broken pipe|\\bEOF|timed? ?out"
            + "|no such host|unknownhost|not known|resolv|resolution|unreachable|unavailable|shutting down|starting up");
    /** A runtime raises these for a mistake in the program, and quotes the program's identifiers in them. */
    private static final Pattern PROGRAMMING_ERROR = Pattern.compile(
            "\\b(Attribute|Index|Key|Name|NoMethod|Reference|Type|UnboundLocal)Error\\b"
            + "|(ClassCast|IndexOutOfBounds|NullPointer|NullReference)Exception\\b"
            + "|panic: (runtime error|interface conversion):|entered unreachable code");
    /** The names of a thread and of a source file say where an error happened, and not why. */
    private static final Pattern PLACE = Pattern.compile("thread (\"[^\"]*\"|'[^']*')|(?<!\\S)\\S+\\.(go|rb|rs):\\d+");

    private LostServer() {}

    static boolean isReportedBy(String line) {
        return !PROGRAMMING_ERROR.matcher(line).find() && WORDS.matcher(PLACE.matcher(line).replaceAll("")).find();
    }
}
