package io.minos.checker.measure.service;

import io.minos.format.Quantities;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A bound on the errors, the latency or the throughput of a part of the load.
 *
 * @param text the bound as a scenario writes it, such as {@code 5%}, {@code 200ms}, {@code 100/s} or {@code 2x}
 * @param value a share from 0 to 1, nanoseconds, successes a second, or a factor
 * @param relative whether the value is a factor of the same figure in the steady state
 */
public record ServiceLimit(Figure figure, String text, double value, boolean relative, Scope scope) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,6})?) ?(%|x|/s)");

    /** The requests that a limit is about. A request that could change something is a write, whether or not it did. */
    public enum Scope {
        ALL("request"),
        READS("read"),
        WRITES("write");

        final String noun;

        Scope(String noun) {
            this.noun = noun;
        }

        /** Returns the key under which a scenario and a history have the limits of reads or writes. */
        public String key() {
            return noun + "s";
        }

        boolean includes(Request request) {
            return this == ALL || request.operation().action().readOnly() == (this == READS);
        }
    }

    public enum Figure {
        ERRORS(0),
        P50(500),
        P90(900),
        P95(950),
        P99(990),
        P999(999),
        THROUGHPUT(0);

        /** The rank of a percentile, in thousandths. */
        final int permille;

        Figure(int permille) {
            this.permille = permille;
        }

        /** Returns the key that a scenario has for this figure. */
        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Says how a bound of this figure is written. */
        public String forms() {
            return switch (this) {
                case ERRORS ->
                    "a share of the requests below 100%, such as 5%, or a multiple of the share before the faults such as 2x";
                case THROUGHPUT -> "a rate such as 100/s, or a share of the rate before the faults such as 80%";
                default -> "a duration such as 200ms, or a multiple of the latency before the faults such as 2x";
            };
        }
    }

    ServiceLimit(Figure figure, String text, double value, boolean relative) {
        this(figure, text, value, relative, Scope.ALL);
    }

    public ServiceLimit on(Scope other) {
        return new ServiceLimit(figure, text, value, relative, other);
    }

    /** Returns the limit's name in messages, such as {@code p99} or {@code writes.errors}. */
    public String key() {
        return (scope == Scope.ALL ? "" : scope.key() + ".") + figure.key();
    }

    /** @throws IllegalArgumentException if the text is none of the figure's {@linkplain Figure#forms forms} */
    public static ServiceLimit parse(Figure figure, String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) return latency(figure, text);
        double number = Double.parseDouble(form.group(1));
        String unit = form.group(2);
        String written = form.group(1) + unit;
        if (figure == Figure.ERRORS && unit.equals("%") && number < 100) {
            return new ServiceLimit(figure, written, number / 100, false);
        } else if (number > 0 && unit.equals("x")) {
            return new ServiceLimit(figure, written, number, true);
        } else if (number > 0 && figure == Figure.THROUGHPUT && (unit.equals("%") || unit.equals("/s"))) {
            return new ServiceLimit(figure, written, unit.equals("%") ? number / 100 : number, unit.equals("%"));
        }
        throw new IllegalArgumentException(text);
    }

    private static ServiceLimit latency(Figure figure, String text) {
        String written = text.replaceFirst("(?<=\\d) (?=m?s$)", "");
        long nanos = Quantities.parseDuration(written).toNanos();
        if (figure.permille == 0 || nanos == 0) throw new IllegalArgumentException(text);
        return new ServiceLimit(figure, written, nanos, false);
    }
}
