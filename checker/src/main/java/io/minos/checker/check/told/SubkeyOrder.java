package io.minos.checker.check.told;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Quantity;
import io.minos.checker.internal.workload.Promise;
import io.minos.checker.internal.workload.Words;
import io.minos.checker.interop.Recorded;
import io.minos.checker.interop.Recording;
import io.minos.checker.model.internal.ImpossibleResponse;
import io.minos.checker.model.named.Datum;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Jepsen's sequential test: one client inserts the subkeys of a key in order, and others read them newest first. */
final class SubkeyOrder implements Promise {
    private static final AnomalyKind TRAILING_NIL = new AnomalyKind("trailing-nil", "Sequential consistency violation",
            "a client sees a later insert, and then misses an earlier one",
            "A client that has seen an insert must see the earlier inserts of the same writer.");
    /** Jepsen names the subkeys of 7 {@code 7_0}, {@code 7_1} and so on. */
    private static final Pattern NUMBERED = Pattern.compile("(.+)_(\\d{1,9})");

    /** @param subkeys from the first one that was found */
    private record Read(Recorded operation, String key, List<Datum> subkeys) {}

    /** When the first write of each key began. One that failed may have inserted some of its subkeys. */
    private final Map<String, Long> begun = new HashMap<>();
    /** The keys of each subkey that a write names. */
    private final Map<Datum, Set<String>> named = new HashMap<>();
    private final List<Read> reads;

    SubkeyOrder(Recording recording) {
        reads = recording.each(one -> {
            if (one.f().equals("add") || one.f().equals("write")) {
                String key = keyOf(one.argument());
                begun.putIfAbsent(key, one.invoked());
                if (one.argument() instanceof Datum.Items pair) {
                    named.computeIfAbsent(pair.items().get(1), absent -> new HashSet<>()).add(key);
                }
                return null;
            }
            Words.only(one, "read");
            return one.ok() ? read(one) : null;
        });
    }

    private static String keyOf(Datum request) {
        return (request instanceof Datum.Items ? request.items(2).get(0) : request).toString();
    }

    private static Read read(Recorded one) {
        List<Datum> pair = one.answered().items(2);
        String key = pair.get(0).someText();
        List<Datum> subkeys = pair.get(1).itemsOrNone().stream().dropWhile(Datum.NIL::equals).toList();
        for (Datum subkey : subkeys) {
            if (!subkey.equals(Datum.NIL) && subkey.someText().matches("true|false")) {
                throw new IllegalArgumentException(subkey + " is neither a subkey nor nil");
            }
        }
        String asked = keyOf(one.argument());
        if (!asked.equals(key)) throw new ImpossibleResponse("it is for key " + key + ", not " + asked);
        return new Read(one, key, subkeys);
    }

    @Override
    public String judge(Ruling ruling) {
        List<String> doubts = new ArrayList<>();
        reads.forEach(read -> judge(read, ruling, doubts));
        doubts.stream().findFirst().ifPresent(ruling::doubt);
        ruling.noAnomalyFound();
        if (reads.stream().allMatch(read -> read.subkeys().isEmpty())) ruling.doubt("no read found a subkey");
        return Quantity.of(reads.size(), "read") + ", each with a prefix of its key's inserts";
    }

    private void judge(Read read, Ruling ruling, List<String> doubts) {
        long index = read.operation().index();
        int newer = Integer.MAX_VALUE;
        for (Datum subkey : read.subkeys()) {
            Matcher name = NUMBERED.matcher(subkey.toString());
            boolean numbered = name.matches();
            int number = numbered ? Integer.parseInt(name.group(2)) : newer - 1;
            if (newer == 0 || number >= newer) {
                doubts.add("#" + index + " does not list the subkeys of " + read.key() + " newest first");
                return;
            }
            if (subkey.equals(Datum.NIL)) continue;
            newer = number;
            Set<String> keys = named.getOrDefault(subkey, numbered ? Set.of(name.group(1)) : Set.of());
            if (keys.isEmpty()) {
                doubts.add("#" + index + " read \"" + subkey + "\", which no add names, and which is not of the form "
                        + read.key() + "_0");
                return;
            }
            if (!keys.contains(read.key())
                    || begun.getOrDefault(read.key(), Long.MAX_VALUE) > read.operation().returned()) {
                ruling.anomaly("phantom", "#" + index + " read " + subkey + ", which no operation had written to "
                        + read.key() + ".", read.key(), List.of(index), List.of());
                return;
            }
        }
        if (!read.subkeys().contains(Datum.NIL)) return;
        ruling.anomaly(new Anomaly(TRAILING_NIL, "#" + index + " read " + read.subkeys().get(0)
                + ", and then missed an earlier subkey of " + read.key() + ".", read.key(), List.of(index), List.of()));
    }
}
