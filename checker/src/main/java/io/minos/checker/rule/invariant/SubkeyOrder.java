package io.minos.checker.rule.invariant;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Words;
import io.minos.checker.model.ImpossibleResponse;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.workload.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Jepsen's sequential test: one client inserts the subkeys of a key in order, and others read them newest first. */
final class SubkeyOrder implements Promise {
    private static final AnomalyKind TRAILING_NIL = new AnomalyKind(
            "trailing-nil",
            "Sequential consistency violation",
            "a client sees a later insert, and then misses an earlier one",
            "A client that has seen an insert must see the earlier inserts of the same writer.");
    /** Jepsen names the subkeys of 7 {@code 7_0}, {@code 7_1} and so on. */
    private static final Pattern NUMBERED = Pattern.compile("(.+)_(\\d{1,9})");

    /** @param subkeys from the first one that was found */
    private record Read(Recorded operation, String key, List<Datum> subkeys) {}

    /** When the first write of each key began. One that failed may have inserted some of its subkeys. */
    private final Map<String, Long> begun = new HashMap<>();
    /** For each key, the operations that add a subkey by its name. */
    private final Map<String, Map<Datum, List<Recorded>>> adds = new HashMap<>();

    private final Set<Datum> named = new HashSet<>();
    private final List<Read> reads;

    SubkeyOrder(Recording recording) {
        reads = recording.each(one -> {
            if (one.f().equals("add") || one.f().equals("write")) {
                String key = keyOf(one.argument());
                begun.putIfAbsent(key, one.invoked());
                if (one.argument() instanceof Datum.Items pair) {
                    named.add(pair.items().get(1));
                    adds.computeIfAbsent(key, absent -> new LinkedHashMap<>())
                            .computeIfAbsent(pair.items().get(1), absent -> new ArrayList<>())
                            .add(one);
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
        // Readers may ask for the key nil until enough keys have been written.
        String key = Objects.requireNonNullElse(pair.get(0).text(), Datum.NIL.toString());
        List<Datum> subkeys =
                pair.get(1).itemsOrNone().stream().dropWhile(Datum.NIL::equals).toList();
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
        boolean countsFromZero = reads.stream().anyMatch(read -> read.subkeys().contains(Datum.of(read.key() + "_0")));
        for (Read read : reads) {
            if (!read.subkeys().isEmpty() && hasOwnSubkeys(read, ruling, doubts)) {
                judgePrefix(read, countsFromZero, ruling, doubts);
            }
        }
        doubts.stream().findFirst().ifPresent(ruling::doubt);
        ruling.noAnomalyFound();
        if (reads.stream().allMatch(read -> read.subkeys().isEmpty())) ruling.doubt("no read found a subkey");
        return Quantity.of(reads.size(), "read") + ", each with a prefix of its key's inserts";
    }

    /** Returns whether the read lists subkeys that were written to its key, newest first. */
    private boolean hasOwnSubkeys(Read read, Ruling ruling, List<String> doubts) {
        long index = read.operation().index();
        int newer = Integer.MAX_VALUE;
        for (Datum subkey : read.subkeys()) {
            Matcher name = NUMBERED.matcher(subkey.toString());
            boolean numbered = name.matches();
            int number = numbered ? Integer.parseInt(name.group(2)) : newer - 1;
            if (newer == 0 || number >= newer) {
                doubts.add("#" + index + " does not list the subkeys of " + read.key() + " newest first");
                return false;
            }
            if (subkey.equals(Datum.NIL)) continue;
            newer = number;
            if (!numbered && !named.contains(subkey)) {
                doubts.add("#" + index + " read \"" + subkey + "\", which no add names, and which is not of the form "
                        + read.key() + "_0");
                return false;
            }
            long end = read.operation().returned();
            boolean isWritten = named.contains(subkey)
                    ? firstAdd(read.key(), subkey) < end
                    : name.group(1).equals(read.key()) && begun.getOrDefault(read.key(), Long.MAX_VALUE) < end;
            if (!isWritten) {
                ruling.anomaly(
                        "phantom",
                        "#" + index + " read " + subkey + ", which no operation had written to " + read.key() + ".",
                        read.key(),
                        List.of(index),
                        List.of());
                return false;
            }
        }
        return true;
    }

    /** Returns when the first add of a subkey began that did not fail. */
    private long firstAdd(String key, Datum subkey) {
        return adds.getOrDefault(key, Map.of()).getOrDefault(subkey, List.of()).stream()
                .filter(add -> !add.failed())
                .mapToLong(Recorded::invoked)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** A missing subkey may be nil, or not be listed at all. */
    private void judgePrefix(Read read, boolean countsFromZero, Ruling ruling, List<String> doubts) {
        Datum newest = read.subkeys().get(0);
        int found = (int) read.subkeys().stream()
                .filter(subkey -> !subkey.equals(Datum.NIL))
                .count();
        int nils = read.subkeys().size() - found;
        boolean hasGap;
        if (named.contains(newest)) {
            hasGap = missesAdd(read, nils);
        } else {
            int oldest = numberOf(read.subkeys().get(read.subkeys().size() - 1));
            hasGap = nils > 0 || numberOf(newest) - oldest >= found || (oldest > 0 && countsFromZero);
            if (!hasGap && oldest > 0) doubts.add("no read shows a subkey with the number 0");
        }
        if (!hasGap) return;
        long index = read.operation().index();
        ruling.anomaly(new Anomaly(
                TRAILING_NIL,
                "#" + index + " read " + newest + ", and then missed an earlier subkey of " + read.key() + ".",
                read.key(),
                List.of(index),
                List.of()));
    }

    /** An add that need not precede the subkeys which the read found explains one nil. */
    private boolean missesAdd(Read read, int nils) {
        long newest = read.subkeys().stream()
                .mapToLong(subkey -> firstAdd(read.key(), subkey))
                .filter(invoked -> invoked < Long.MAX_VALUE)
                .max()
                .orElseThrow();
        Set<Datum> found = new HashSet<>(read.subkeys());
        int unexplained = nils;
        for (Map.Entry<Datum, List<Recorded>> subkey : adds.get(read.key()).entrySet()) {
            if (found.contains(subkey.getKey())) continue;
            if (subkey.getValue().stream().anyMatch(add -> add.ok() && add.returned() < newest)) return true;
            if (subkey.getValue().get(0).invoked() < read.operation().returned()) unexplained--;
        }
        return unexplained > 0;
    }

    /** Returns 0 for a subkey without a number. */
    private static int numberOf(Datum subkey) {
        Matcher name = NUMBERED.matcher(subkey.toString());
        return name.matches() ? Integer.parseInt(name.group(2)) : 0;
    }
}
