package io.minos.checker.internal.service;

import io.minos.checker.history.Quantity;
import io.minos.checker.internal.service.Periods.Interval;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Locale;

/**
 * Compares a part of the load with limits on errors, latency and throughput. A limit holds if the figure as measured
 * keeps it. A limit is violated only if the figure misses it even after all {@link Interference} is discounted.
 *
 * @param when names the part, such as "during the faults"
 */
record LimitTrial(Tally part, String when, Tally before, Interference interference) {
    /** Fewer requests give no share and no percentile that means anything. */
    static final int REQUESTS_MIN = 20;
    /** The most that saturated processors are taken to add to a request while Minos itself keeps running. */
    static final long BUSY_DELAY_NANOS = 250_000_000;
    /** Requests come at random times, so a count may fall short by chance, by up to so many standard deviations. */
    private static final int DEVIATIONS = 3;
    private static final String NO_FREE_CLIENT = "requests had to wait for a free client, so raise concurrency";

    /** @param text a clause with the figure and its limit, and for UNKNOWN with the reason */
    record Finding(Verdict verdict, String text) {}

    Finding judge(ServiceLimit limit) {
        String key = limit.figure().key();
        if (part.periods().isEmpty()) {
            return new Finding(Verdict.UNKNOWN, "the limit " + key + " was not tested, because there was no load " + when);
        }
        if (limit.relative() && before.successes().size() < REQUESTS_MIN) {
            return new Finding(Verdict.UNKNOWN, "the limit " + key + " needs a steady state to compare with, and "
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
        if (requests < REQUESTS_MIN) return untested(limit, requests);
        double most = limit.relative() ? limit.value() * before.errorShare() : limit.value();
        List<Request> errors = part.errors();
        long certain = errors.stream().filter(request -> !request.isTurnedAway() && interferenceNanos(request) == 0).count();
        String text = percent(part.errorShare()) + " of " + Quantity.of(requests, "request") + " failed " + when
                + ", and the limit errors is " + bound(limit, percent(most));
        if ((double) errors.size() / requests <= most) {
            long unsent = errors.isEmpty() ? 0 : unsent();
            return (double) (errors.size() + unsent) / (requests + unsent) <= most ? new Finding(Verdict.VALID, text)
                    : heldBack(text);
        }
        return (double) certain / requests > most ? new Finding(Verdict.INVALID, text) : undecided(text, cause(errors));
    }

    private Finding latency(ServiceLimit limit) {
        List<Request> timed = part.timed();
        if (timed.size() < REQUESTS_MIN) return untested(limit, timed.size());
        int permille = limit.figure().permille;
        long most = Math.round(limit.relative() ? limit.value() * before.latencyNanos(permille) : limit.value());
        long measured = part.latencyNanos(permille);
        String text = "the " + limit.figure().key() + " of latency was " + millis(measured) + " " + when + ", and the limit is "
                + bound(limit, millis(most));
        if (measured <= most) {
            long[] orTimedOut = timed.stream()
                    .mapToLong(request -> request.timedOut() ? Long.MAX_VALUE : request.latencyNanos()).sorted().toArray();
            if (Tally.rank(orTimedOut, permille) > most) return undecided(text, "too many requests timed out before that time");
            return keepsWithUnsent(timed, most, permille) ? new Finding(Verdict.VALID, text) : heldBack(text);
        }
        long[] certain = timed.stream().mapToLong(this::certainLatencyNanos).sorted().toArray();
        return Tally.rank(certain, permille) > most ? new Finding(Verdict.INVALID, text)
                : undecided(text, cause(timed.stream().filter(request -> request.latencyNanos() > most).toList()));
    }

    /**
     * Returns how many requests the clients did not send, compared with the steady state, because they were waiting.
     * Users would have sent them, so a pass must not rest on their absence.
     */
    private long unsent() {
        int steady = before.arrivals().size();
        if (steady == 0) return 0;
        double usual = (double) steady * part.periods().nanos() / before.periods().nanos();
        double chance = DEVIATIONS * Math.sqrt(usual + usual * usual / steady);
        return Math.max(0, Math.round(usual - chance) - part.arrivals().size());
    }

    /** Unsent requests count as slow in the share in which the clients spent their time on slow requests. */
    private boolean keepsWithUnsent(List<Request> timed, long mostNanos, int permille) {
        List<Request> slow = timed.stream().filter(request -> request.timedOut() || request.latencyNanos() > mostNanos).toList();
        double slowShare = slow.stream().mapToDouble(Request::latencyNanos).sum()
                / Math.max(1, timed.stream().mapToDouble(Request::latencyNanos).sum());
        long unsent = unsent();
        return (slow.size() + slowShare * unsent) * 1000 <= (1000.0 - permille) * (timed.size() + unsent);
    }

    private Finding heldBack(String text) {
        return undecided(text, "the clients held back at least " + Quantity.of(unsent(), "request")
                + " while they waited, so set arrivals: open-loop");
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
        if (!fallsShort(part.periods(), least, limit)) return undecided(text, "chance can explain so small a shortfall");
        Periods undisturbed = part.periods().minus(interference.all());
        if (!fallsShort(undisturbed, least, limit)) return undecided(text, interference.causeIn(part.periods()).orElseThrow());
        Periods idle = undisturbed.minus(interference.busy());
        if (!fallsShort(idle, least, limit)) return undecided(text, Interference.BUSY);
        long turnedAway = part.arrivals().stream()
                .filter(request -> request.isTurnedAway() && idle.contains(request.arrivedNanos())).count();
        return missingSuccesses(idle, least, limit) > turnedAway ? new Finding(Verdict.INVALID, text) : undecided(text, NO_FREE_CLIENT);
    }

    /** Returns whether these times lack so many successes that the whole part misses the limit through them alone. */
    private boolean fallsShort(Periods times, double least, ServiceLimit limit) {
        return missingSuccesses(times, least, limit) > 0;
    }

    /** Returns by how many successes these times miss a rate, beyond what chance explains. */
    private double missingSuccesses(Periods times, double least, ServiceLimit limit) {
        double demanded = least * times.nanos() / 1e9;
        double variance = demanded + (limit.relative() ? demanded * demanded / before.successes().size() : 0);
        long successes = part.successes().stream().filter(request -> times.contains(request.endNanos())).count();
        return demanded - successes - DEVIATIONS * Math.sqrt(variance);
    }

    private long certainLatencyNanos(Request request) {
        long busy = interference.busy().overlapNanos(request.blamedFromNanos(), request.endNanos());
        return request.endNanos() - request.blamedFromNanos() - interferenceNanos(request) - Math.min(busy, BUSY_DELAY_NANOS);
    }

    private long interferenceNanos(Request request) {
        return interference.all().overlapNanos(request.blamedFromNanos(), request.endNanos() + 1);
    }

    private String cause(List<Request> requests) {
        if (requests.stream().anyMatch(Request::isTurnedAway)) return NO_FREE_CLIENT;
        Periods waits = Periods.of(requests.stream()
                .map(request -> new Interval(request.arrivedNanos(), request.endNanos() + 1)).toList());
        boolean wasBusy = waits.minus(interference.busy()).nanos() < waits.nanos();
        return interference.causeIn(waits).orElse(wasBusy ? Interference.BUSY : NO_FREE_CLIENT);
    }

    private Finding untested(ServiceLimit limit, int requests) {
        return new Finding(Verdict.UNKNOWN, "the limit " + limit.figure().key() + " was not tested, because "
                + tooFew(requests) + " counted " + when);
    }

    private static Finding undecided(String text, String why) {
        return new Finding(Verdict.UNKNOWN, text + "; but " + why);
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
        String text = String.format(Locale.ROOT, number < 1 ? "%.3f" : number < 10 ? "%.2f" : number < 100 ? "%.1f" : "%.0f", number);
        return text.contains(".") ? text.replaceAll("\\.?0+$", "") : text;
    }
}
