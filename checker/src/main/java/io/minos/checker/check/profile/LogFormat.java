package io.minos.checker.check.profile;

import io.minos.checker.history.index.FaultTrait;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** How to read a store's logs: the section {@code logs} of its profile, after the rules that hold for every store. */
public record LogFormat(
        List<CrashMessage> crashes,
        List<ExcusedCrash> excused,
        Map<LineKind, List<LogPattern>> lines,
        boolean routineTraces,
        Optional<Timestamp> timestamp) {
    static final Section<Mapping> SECTION = Section.of("logs");
    static final Key<List<String>> FROM = SECTION.key(
                    "from",
                    ProfileTypes.WORDS,
                    "The log rules of these [built-in stores](../stores.md) apply after the profile's own.")
            .orElse(List.of());
    private static final Key<List<CrashMessage>> CRASHES = SECTION.key(
                    "crashes",
                    Types.list(CrashMessage.RULE),
                    "A line that matches one of these entries shows a crash. The first matching entry gives its kind.")
            .orElse(List.of());
    private static final Key<List<ExcusedCrash>> EXCUSED = SECTION.key(
                    "excused",
                    Types.list(ExcusedCrash.RULE),
                    "Each entry allows a crash or an exit after certain faults, such as a refusal to start on a damaged file.")
            .orElse(List.of());
    private static final Key<Boolean> ROUTINE_TRACES = SECTION.key(
                    "routineTraces",
                    Types.BOOLEAN,
                    "If true, the store may log stack traces in normal operation. If false, every stack trace is a violation.")
            .orElse(true);
    private static final Key<Timestamp> TIMESTAMP = SECTION.key(
            "timestamp",
            Timestamp.RULE,
            "This section describes timestamps whose form Minos does not recognize by itself.");
    private static final Map<LineKind, Key<List<LogPattern>>> LINES = new EnumMap<>(LineKind.class);

    static {
        for (LineKind kind : LineKind.values()) LINES.put(kind, kind.declareIn(SECTION));
        Stream.of("noise", "roleChange")
                .forEach(name -> SECTION.key(
                        name, ProfileTypes.WORDS, "Minos ignores this key, which older profiles may have."));
    }

    /** A kind of line that shows a crash. */
    public record CrashMessage(String kind, LogPattern message, boolean evenAtStart) {
        private static final Section<CrashMessage> RULE = new Section<>("crash", CrashMessage::read);
        private static final Key<String> KIND = RULE.key(
                        "kind",
                        Types.choice("panic", "fatal", "race", "stack-trace"),
                        "The check `node-logs` reports a violation of this kind. A `stack-trace` is one only with"
                                + " `routineTraces: false`.")
                .required();
        private static final Key<LogPattern> MESSAGE = RULE.key(
                        "message", ProfileTypes.PATTERN, "The line of the crash matches this pattern.")
                .required();
        private static final Key<Boolean> EVEN_AT_START = RULE.key(
                        "evenAtStart",
                        Types.BOOLEAN,
                        "If true, the message is a violation even in a cluster that never served, as a panic always is."
                                + " Otherwise Minos takes it there for a mistake in the setup.")
                .orElse(false);

        private static CrashMessage read(Mapping crash) {
            return new CrashMessage(crash.get(KIND), crash.get(MESSAGE), crash.get(EVEN_AT_START));
        }
    }

    /** A crash that a fault with any of these traits excuses. */
    public record ExcusedCrash(LogPattern message, Set<FaultTrait> traits, String why) {
        private static final Section<ExcusedCrash> RULE = new Section<>("excusedCrash", ExcusedCrash::read);
        private static final Key<LogPattern> MESSAGE = RULE.key(
                        "message", ProfileTypes.PATTERN, "The line with which the node gives up matches this pattern.")
                .required();
        private static final Key<List<FaultTrait>> UNDER = RULE.key(
                        "under",
                        ProfileTypes.TRAITS.check(traits -> !traits.isEmpty(), "is empty; name a trait"),
                        "Only a fault with one of these traits excuses the message.")
                .required();
        private static final Key<String> WHY = RULE.key(
                        "why", Types.TEXT, "Reports give this reason for the excuse, after the word \"because\".")
                .required();

        private static ExcusedCrash read(Mapping crash) {
            Set<FaultTrait> traits = Set.copyOf(crash.get(UNDER));
            return new ExcusedCrash(crash.get(MESSAGE), traits, crash.get(WHY));
        }
    }

    /** The form of a log's timestamps. */
    public record Timestamp(LogPattern pattern, DateTimeFormatter format) {
        private static final Section<Timestamp> RULE = new Section<>("timestamp", Timestamp::read);
        private static final Key<LogPattern> PATTERN = RULE.key(
                        "pattern",
                        ProfileTypes.pattern("time"),
                        "The group `time` of this pattern finds the timestamp in a line.")
                .required();
        private static final Key<DateTimeFormatter> FORMAT = RULE.key(
                        "format",
                        Types.TEXT.map(Timestamp::formatter),
                        "The timestamp has this format of Java's `DateTimeFormatter`, with a date and a time of day, such as"
                                + " `dd.MM.yyyy HH:mm:ss.SSS`.")
                .required();

        private static Timestamp read(Mapping stamp) {
            DateTimeFormatter format = stamp.get(FORMAT);
            return new Timestamp(stamp.get(PATTERN), format);
        }

        private static DateTimeFormatter formatter(String format) {
            try {
                DateTimeFormatter formatter = DateTimeFormatter.ofPattern(format, Locale.ENGLISH);
                LocalDateTime.parse(formatter.format(LocalDate.EPOCH.atStartOfDay(ZoneOffset.UTC)), formatter);
                return formatter;
            } catch (IllegalArgumentException | DateTimeException e) {
                throw new IllegalArgumentException(
                        "must describe a date and a time of day, such as dd.MM.yyyy HH:mm:ss.SSS", e);
            }
        }

        /**
         * Returns the line's timestamp in the form of ISO 8601, with an offset if it has one.
         *
         * @throws DateTimeException if the text only looks like a timestamp
         */
        public Optional<String> asIso(String line) {
            return pattern.find(line)
                    .map(found -> format.parseBest(
                            LogPattern.group(found, "time"), OffsetDateTime::from, LocalDateTime::from))
                    .map(DateTimeFormatter.ISO_DATE_TIME::format);
        }
    }

    static LogFormat read(Mapping general, Mapping logs) {
        Map<LineKind, List<LogPattern>> lines = new EnumMap<>(LineKind.class);
        LINES.forEach((kind, key) -> lines.put(kind, both(general, logs, key)));
        return new LogFormat(
                both(general, logs, CRASHES),
                both(general, logs, EXCUSED),
                lines,
                logs.get(ROUTINE_TRACES),
                logs.find(TIMESTAMP));
    }

    private static <T> List<T> both(Mapping general, Mapping own, Key<List<T>> key) {
        return Stream.of(general, own).flatMap(logs -> logs.get(key).stream()).toList();
    }

    /**
     * Returns the kind of crash or stack trace that the line shows.
     *
     * @throws LogPattern.TooSlow if the search gives up
     */
    public Optional<CrashMessage> crash(String line) {
        for (CrashMessage sign : crashes) {
            if (sign.message().isIn(line)) return Optional.of(sign);
        }
        return Optional.empty();
    }

    public List<LogPattern> patterns(LineKind kind) {
        return lines.getOrDefault(kind, List.of());
    }

    /** @throws LogPattern.TooSlow if the search gives up */
    public Optional<Matcher> find(LineKind kind, String line) {
        for (LogPattern pattern : patterns(kind)) {
            Optional<Matcher> match = pattern.find(line);
            if (match.isPresent()) return match;
        }
        return Optional.empty();
    }

    /** Returns whether the line is of this kind. A search that gives up finds nothing. */
    public boolean is(LineKind kind, String line) {
        return patterns(kind).stream().anyMatch(pattern -> pattern.isSurelyIn(line));
    }
}
