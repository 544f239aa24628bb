package io.minos.checker.measure.service;

import io.minos.checker.history.Quantity;
import io.minos.checker.measure.service.Periods.Interval;
import io.minos.checker.verdict.Distribution;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * Compares a part of the load with limits on errors, latency and throughput. A limit holds if the figure as measured
 * keeps it. A limit is violated only if the figure misses it even after all {@link Interference} is discounted.
 *
 * @param when names the part, such as "during the faults"
 * @param requestsMin how many requests a share or a percentile needs
 */
record LimitTrial(Tally part, String when, Tally before, Interference interference, int requestsMin) {
    /** Fewer requests give no share and no percentile that means anything. */
    static final int REQUESTS_MIN = 20;
    /** The most that saturated processors are taken to add to a request while Minos itself keeps running. */
    static final long BUSY_DELAY_NANOS = 250_000_000;
    /** Requests come at random times, so a count may fall short by chance, by up to so many standard deviations. */
    static final int DEVIATIONS = 3;

    private static final String NO_FREE_CLIENT = "requests had to wait for a free client, so raise concurrency";

    /**
     * @param text a clause with the figure and its limit, and for UNKNOWN with the reason
     * @param excuse what may explain a figure that has missed its limit, or else an empty text
     */
    record Finding(Verdict verdict, String text, String excuse) {
        Finding(Verdict verdict, String text) {
            this(verdict, text, "");
        }

        boolean isMissed() {
            return verdict == Verdict.INVALID || !excuse.isEmpty();
        }
    }

    LimitTrial(Tally part, String when, Tally before, Interference interference) {
        this(part, when, before, interference, REQUESTS_MIN);
    }

    Finding judge(ServiceLimit limit) {
        String key = limit.figure().key();
        if (part.periods().isEmpty()) {
            return new Finding(
                    Verdict.UNKNOWN, "the limit " + key + " was not tested, because there was no load " + when);
        }
        if (limit.relative() && before.successes().size() < REQUESTS_MIN) {
            return new Finding(
                    Verdict.UNKNOWN,
                    "the limit " + key + " needs a steady state to compare with, and "
                            + tooFew(before.successes().size()) + " succeeded before the first fault");
        }
        return switch (limit.figure()) {
            case ERRORS -> errors(limit);
            case THROUGHPUT -> throughput(limit);
            default -> latency(limit);
        };
    }

    private Finding errors(ServiceLimit limit) {
        int requests = part.arrivals().size();
        if (requests < requestsMin) return untested(limit, requests);
        double most = limit.relative() ? limit.value() * before.errorShare() : limit.value();
        List<Request> errors = part.errors();
        long certain = errors.stream()
                .filter(request -> !request.isTurnedAway() && interferenceNanos(request) == 0)
                .count();
        String text = percent(part.errorShare()) + " of " + Quantity.of(requests, "request") + " failed " + when
                + ", and the limit errors is " + bound(limit, percent(most));
        if ((double) errors.size() / requests <= most) {
            HeldBack heldBack = HeldBack.of(part, before, Request::isError);
            return heldBack.badShare(errors.size(), requests) <= most
                    ? new Finding(Verdict.VALID, text)
                    : undecided(text, heldBack);
        }
        return (double) certain / requests > most ? new Finding(Verdict.INVALID, text) : excused(text, cause(errors));
    }

    private Finding latency(ServiceLimit limit) {
        List<Request> timed = part.timed();
        if (timed.size() < requestsMin) return untested(limit, timed.size());
        int permille = limit.figure().permille;
        long most = Math.round(limit.relative() ? limit.value() * before.latencyNanos(permille) : limit.value());
        long measured = part.latencyNanos(permille);
        String text = "the " + limit.figure().key() + " of latency was " + millis(measured) + " " + when
                + ", and the limit is " + bound(limit, millis(most));
        if (measured <= most) return keptLatency(text, most, (1000 - permille) / 1000.0);
        long[] certain =
                timed.stream().mapToLong(this::certainLatencyNanos).sorted().toArray();
        return Distribution.rank(certain, permille / 1000.0) > most
                ? new Finding(Verdict.INVALID, text)
                : excused(
                        text,
                        cause(timed.stream()
                                .filter(request -> request.latencyNanos() > most)
                                .toList()));
    }

    /** A request whose latency is not known counts as slow: it has timed out, or was never sent. */
    private Finding keptLatency(String text, long mostNanos, double slowShareMax) {
        Predicate<Request> isSlow = request -> request.timedOut()
                || request.isTurnedAway()
                || (request.hasLatency() && request.latencyNanos() > mostNanos);
        long slow = part.arrivals().stream().filter(isSlow).count();
        long turnedAway = part.arrivals().stream().filter(Request::isTurnedAway).count();
        long timed = part.timed().size();
        if ((double) (slow - turnedAway) / timed > slowShareMax) {
            return undecided(text, "too many requests timed out before that time");
        }
        if ((double) slow / (timed + turnedAway) > slowShareMax) return undecided(text, NO_FREE_CLIENT);
        HeldBack heldBack = HeldBack.of(part, before, isSlow);
        return heldBack.badShare(slow, timed + turnedAway) <= slowShareMax
                ? new Finding(Verdict.VALID, text)
                : undecided(text, heldBack);
    }

    private Finding throughput(ServiceLimit limit) {
        double least = limit.relative() ? limit.value() * before.successesPerSecond() : limit.value();
        String text = "the store served " + rate(part.successesPerSecond()) + " requests a second " + when
                + ", and the limit throughput is " + bound(limit, rate(least) + "/s");
        double demanded = least * part.periods().nanos() / 1e9;
        if (demanded < REQUESTS_MIN) {
            return undecided(text, "that time is too short to tell: the limit amounts to " + tooFew((long) demanded));
        }
        if (part.successesPerSecond() >= least) return new Finding(Verdict.VALID, text);
        if (!fallsShort(part.periods(), least, limit)) {
            return undecided(text, "chance can explain so small a shortfall");
        }
        Periods undisturbed = part.periods().minus(interference.all());
        if (!fallsShort(undisturbed, least, limit)) {
            return undecided(text, interference.causeIn(part.periods()).orElseThrow());
        }
        Periods idle = undisturbed.minus(interference.busy());
        if (!fallsShort(idle, least, limit)) return undecided(text, Interference.BUSY);
        long turnedAway = part.arrivals().stream()
                .filter(request -> request.isTurnedAway() && idle.contains(request.arrivedNanos()))
                .count();
        return missingSuccesses(idle, least, limit) > turnedAway
                ? new Finding(Verdict.INVALID, text)
                : undecided(text, NO_FREE_CLIENT);
    }

    /** Returns whether these times lack so many successes that the whole part misses the limit through them alone. */
    private boolean fallsShort(Periods times, double least, ServiceLimit limit) {
        return missingSuccesses(times, least, limit) > 0;
    }

    /** Returns by how many successes these times miss a rate, beyond what chance explains. */
    private double missingSuccesses(Periods times, double least, ServiceLimit limit) {
        double demanded = least * times.nanos() / 1e9;
        double variance = demanded
                + (limit.relative() ? demanded * demanded / before.successes().size() : 0);
        long successes = part.successes().stream()
                .filter(request -> times.contains(request.endNanos()))
                .count();
        return demanded - successes - DEVIATIONS * Math.sqrt(variance);
    }

    private long certainLatencyNanos(Request request) {
        long busy = interference.busy().overlapNanos(request.blamedFromNanos(), request.endNanos());
        return request.endNanos()
                - request.blamedFromNanos()
                - interferenceNanos(request)
                - Math.min(busy, BUSY_DELAY_NANOS);
    }

    private long interferenceNanos(Request request) {
        return interference.all().overlapNanos(request.blamedFromNanos(), request.endNanos() + 1);
    }

    private String cause(List<Request> requests) {
        if (requests.stream().anyMatch(Request::isTurnedAway)) return NO_FREE_CLIENT;
        Periods waits = Periods.of(requests.stream()
                .map(request -> new Interval(request.arrivedNanos(), request.endNanos() + 1))
                .toList());
        boolean wasBusy = waits.minus(interference.busy()).nanos() < waits.nanos();
        return interference.causeIn(waits).orElse(wasBusy ? Interference.BUSY : NO_FREE_CLIENT);
    }

    private Finding untested(ServiceLimit limit, int requests) {
        return new Finding(
                Verdict.UNKNOWN,
                "the limit " + limit.figure().key() + " was not tested, because " + tooFew(requests) + " counted "
                        + when);
    }

    private static Finding undecided(String text, String why) {
        return new Finding(Verdict.UNKNOWN, text + "; but " + why);
    }

    private static Finding undecided(String text, HeldBack heldBack) {
        return undecided(
                text,
                "the clients held back about " + Quantity.of(heldBack.requests(), "request")
                        + " while they waited, so use arrivals: open-loop with a high concurrency");
    }

    private static Finding excused(String text, String excuse) {
        return new Finding(Verdict.UNKNOWN, text + "; but " + excuse, excuse);
    }

    private static String tooFew(long requests) {
        return "only " + requests + " of the " + REQUESTS_MIN + " necessary requests";
    }

    private static String bound(ServiceLimit limit, String absolute) {
        return limit.relative() ? absolute + " (" + limit.text() + " of the steady state)" : absolute;
    }

    private static String percent(double share) {
        return digits(100 * share) + "%";
    }

    private static String millis(long nanos) {
        return digits(nanos / 1e6) + " ms";
    }

    private static String rate(double perSecond) {
        return digits(perSecond);
    }

    /** Returns about three significant digits, without zeros at the end of a fraction. */
    private static String digits(double number) {
        String text = String.format(
                Locale.ROOT, number < 1 ? "%.3f" : number < 10 ? "%.2f" : number < 100 ? "%.1f" : "%.0f", number);
        return text.contains(".") ? text.replaceAll("\\.?0+$", "") : text;
    }
}
