package io.minos.checker.check.excuse;

import static io.minos.checker.history.index.FaultTrait.CHANGES_MEMBERS;
import static io.minos.checker.history.index.FaultTrait.DAMAGES_FILES;
import static io.minos.checker.history.index.FaultTrait.FAILS_DISK;
import static io.minos.checker.history.index.FaultTrait.FILLS_DISK;
import static io.minos.checker.history.index.FaultTrait.SETS_FAILPOINT;
import static io.minos.checker.history.index.FaultTrait.WRITE_PROTECTS_DISK;

import io.minos.checker.check.profile.LineKind;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.LogPattern;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.History;
import io.minos.checker.history.index.FaultTrait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The only place in which the words of a node can excuse its crash or its exit. A line must have the whole error that
 * the system gives for the fault, or match a pattern that the store's profile declares. A line that only has a word
 * about the fault excuses nothing, and leaves the crash for the user to confirm.
 */
final class StopReasons {
    /** @param because a clause that follows "because" */
    private record Reason(Set<FaultTrait> traits, Predicate<String> isIn, String because) {}

    private static final Pattern WORDS = Pattern.compile("\\b[A-Za-z]{2,40}(?:[:,]? [A-Za-z]{1,40}\\b){1,12}");
    private static final String FULL_DISK = "it could not write to its full disk";
    /** Many stores embed SQLite, which reports a failed sync or open in these words, whatever the system's error. */
    private static final String ANY_DISK_ERROR = "(?i:disk I/O error|unable to open database file)";

    private static final String IO_ERROR = "(?i:input/output error)|EIO|" + ANY_DISK_ERROR;

    /** A runtime raises these for a mistake in the program, and quotes the program's identifiers in them. */
    private static final Pattern PROGRAMMING_ERROR =
            Pattern.compile("\\b(Attribute|Index|Key|Name|NoMethod|Reference|Type|UnboundLocal)Error\\b"
                    + "|(ClassCast|IndexOutOfBounds|NullPointer|NullReference)Exception\\b"
                    + "|panic: (runtime error|interface conversion):|entered unreachable code");
    /**
     * The names of a thread and of a source file say where an error happened, and not why. In JSON, no space parts a
     * file's name from the fields before it.
     */
    private static final Pattern PLACE =
            Pattern.compile("thread (\"[^\"]*\"|'[^']*')" + "|(?<![^\\s\"])[^\\s\"]+\\.(go|rb|rs):\\d+");

    /** Linux has no error for damaged data or for a removal, so those rows have the usual phrases of storage code. */
    private static final List<Reason> OF_SYSTEM = List.of(
            new Reason(
                    Set.of(FILLS_DISK),
                    error("(?i:no space left on device|database or disk is full)|ENOSPC|" + ANY_DISK_ERROR),
                    FULL_DISK),
            new Reason(Set.of(FAILS_DISK), error(IO_ERROR), "a node must stop when its disk fails"),
            // Some kernels, such as Linux 6.12, answer a write to such a disk with EIO.
            new Reason(
                    Set.of(WRITE_PROTECTS_DISK),
                    error("(?i:read-only file system|attempt to write a readonly database)|EROFS|" + IO_ERROR),
                    "a node must stop when its disk turns read-only"),
            new Reason(Set.of(SETS_FAILPOINT), error("failpoint panic"), "the failpoint was set to panic"),
            new Reason(
                    Set.of(DAMAGES_FILES),
                    error("(?i)(checksum|crc(32c?)?) (mismatch|error|check failed)"
                            + "|(bad|invalid|wrong) (checksum|crc)|Corruption: \\w+|disk image is malformed"
                            + "|corrupt(ed)? (block|file|log|page|record|segment|snapshot|wal)"
                            + "|(block|file|log|page|record|segment|snapshot|wal)( \\S+)? is corrupt(ed)?"),
                    "a node must stop when it finds its files damaged"),
            new Reason(
                    Set.of(CHANGES_MEMBERS),
                    error("(?i)removed from (the )?(cluster|group)|no longer a (member|voter)"),
                    "a node may stop when it learns of its removal"));
    /** The errors of Linux and its resolver, as runtimes name them, and those of gRPC, PostgreSQL, MySQL and hiredis. */
    private static final Predicate<String> OF_LOST_SERVER = error("(?i:connection (refused|reset|timed out)|broken pipe"
            + "|no route to host|network is unreachable|name or service not known|failure in name resolution)"
            + "|no such host|i/o timeout|unexpected EOF"
            + "|E(CONN(REFUSED|RESET|ABORTED)|PIPE|TIMEDOUT|(HOST|NET)UNREACH|NOTFOUND|AI_AGAIN)"
            + "|(Connect|Socket|SocketTimeout|UnknownHost|NoRouteToHost|EOF)Exception|Connection[A-Za-z]*Error"
            + "|code = Unavailable|[Ss]erver closed the connection|terminating connection due to"
            + "|the database system is (starting up|shutting down)|(Can't connect|Lost connection) to MySQL server");

    private static final List<Reason> HINTS = List.of(
            new Reason(Set.of(FILLS_DISK), hint("no.space|space exceeded|disk (is )?full|quota exceeded"), ""),
            new Reason(Set.of(DAMAGES_FILES), hint("corrupt|checksum|\\bcrc|damage"), ""));
    private static final Predicate<String> HINTS_AT_LOST_SERVER = hint(
            "connect|socket|broken pipe|\\bEOF|timed? ?out"
                    + "|no such host|unknownhost|not known|resolv|resolution|unreachable|unavailable|shutting down|starting up");

    private final List<Reason> declared = new ArrayList<>();

    /** An older run of a built-in store also gets the patterns that this version of Minos has for the store. */
    StopReasons(History history) {
        declare(StoreProfile.of(history).logs());
        StoreProfile.bundled(history.run().path("target").asText())
                .map(StoreProfile::logs)
                .ifPresent(this::declare);
    }

    private void declare(LogFormat logs) {
        logs.excused().forEach(crash -> declared.add(new Reason(crash.traits(), crash.message()::isIn, crash.why())));
        List<LogPattern> noSpace = logs.patterns(LineKind.NO_SPACE);
        noSpace.subList(StoreProfile.EMPTY.logs().patterns(LineKind.NO_SPACE).size(), noSpace.size())
                .forEach(own -> declared.add(new Reason(Set.of(FILLS_DISK), own::isSurelyIn, FULL_DISK)));
    }

    private static Predicate<String> error(String regex) {
        return outsideBugs(Pattern.compile("\\b(" + regex + ")\\b"));
    }

    private static Predicate<String> hint(String regex) {
        return outsideBugs(Pattern.compile(regex, Pattern.CASE_INSENSITIVE));
    }

    private static Predicate<String> outsideBugs(Pattern words) {
        return line -> words.matcher(line).find()
                && words.matcher(PLACE.matcher(line).replaceAll("")).find()
                && !PROGRAMMING_ERROR.matcher(line).find();
    }

    /**
     * Returns why a node may stop with this line.
     *
     * @param had whether the fault had a trait on that node
     */
    Optional<String> excuse(String line, Predicate<FaultTrait> had) {
        return first(OF_SYSTEM, line, had).or(() -> first(declared, line, had));
    }

    /** Returns whether the line is about a fault with these traits, although that may be by chance. */
    boolean hintsAt(String line, Predicate<FaultTrait> had) {
        return excuse(line, had).isPresent() || first(HINTS, line, had).isPresent();
    }

    /**
     * Returns whether a client says with this line that it has lost its server.
     *
     * @param had whether the fault of the server had a trait
     */
    boolean reportsLostServer(String line, Predicate<FaultTrait> had) {
        return OF_LOST_SERVER.test(line) || first(declared, line, had).isPresent();
    }

    /**
     * Returns an entry of a profile that excuses this line, as one line of YAML. Its pattern is the longest run of
     * plain words, which is the same in every run and needs no quoting. A programming error gets none.
     */
    static Optional<String> entry(String line, List<FaultTrait> traits) {
        if (traits.isEmpty() || PROGRAMMING_ERROR.matcher(line).find()) return Optional.empty();
        return WORDS.matcher(line)
                .results()
                .map(MatchResult::group)
                .max(Comparator.comparingInt(String::length))
                .map(words -> "logs: {excused: [{message: '" + words + "', under: ["
                        + String.join(
                                ", ", traits.stream().map(FaultTrait::text).toList())
                        + "], why: it cannot go on safely}]}");
    }

    static boolean hintsAtLostServer(String line) {
        return OF_LOST_SERVER.test(line) || HINTS_AT_LOST_SERVER.test(line);
    }

    private static Optional<String> first(List<Reason> reasons, String line, Predicate<FaultTrait> had) {
        return reasons.stream()
                .filter(reason ->
                        reason.traits().stream().anyMatch(had) && reason.isIn().test(line))
                .map(Reason::because)
                .findFirst();
    }
}
