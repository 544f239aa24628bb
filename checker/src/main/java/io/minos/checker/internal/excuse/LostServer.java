package io.minos.checker.internal.excuse;

import java.util.regex.Pattern;

/** Recognizes the errors with which a client says that it has lost its server, or cannot find it. */
final class LostServer {
    /** The errors of Linux and its resolver, as runtimes name them, and those of gRPC, PostgreSQL and MySQL. */
    private static final Pattern OWN_ERRORS = Pattern.compile("\\b((?i:connection (refused|reset|timed out)|broken pipe"
            + "|no route to host|network is unreachable|name or service not known|failure in name resolution)"
            + "|no such host|i/o timeout|unexpected EOF"
            + "|E(CONN(REFUSED|RESET|ABORTED)|PIPE|TIMEDOUT|(HOST|NET)UNREACH|NOTFOUND|AI_AGAIN)"
            + "|(Connect|Socket|SocketTimeout|UnknownHost|NoRouteToHost|EOF)Exception|Connection[A-Za-z]*Error"
            + "|code = Unavailable|server closed the connection unexpectedly|terminating connection due to"
            + "|the database system is (starting up|shutting down)|(Can't connect|Lost connection) to MySQL server)\\b");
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

    /** Only an error that is known as a whole can excuse a crash. */
    static boolean isReportedBy(String line) {
        return !PROGRAMMING_ERROR.matcher(line).find() && OWN_ERRORS.matcher(line).find();
    }

    /** A word in an unknown error excuses nothing. It only leaves the crash to the user's judgement. */
    static boolean mayBeReportedBy(String line) {
        return !PROGRAMMING_ERROR.matcher(line).find()
                && (isReportedBy(line) || WORDS.matcher(PLACE.matcher(line).replaceAll("")).find());
    }
}
