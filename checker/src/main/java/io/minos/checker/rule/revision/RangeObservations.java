package io.minos.checker.rule.revision;

import io.minos.checker.history.Action;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Reduces range responses to the observations that say something new. A range shows some keys and, by leaving them out,
 * denies all others under its prefix. Successive ranges mostly repeat each other, so only the first and the last of a series
 * of equal observations are kept, and an absence only next to something else that is known of the key.
 */
final class RangeObservations {
    private static final Comparator<Kv> BY_KEY = Comparator.comparing(Kv::key);

    /** @param kvs sorted by key */
    private record Response(Operation operation, List<Kv> kvs) {
        long revision() {
            return operation.revision();
        }
    }

    private final Map<String, List<Response>> byPrefix = new TreeMap<>();

    /** @param operation an answered range with a revision */
    void add(Operation operation) {
        Action.Range range = (Action.Range) operation.action();
        List<Kv> kvs = range.kvs();
        if (kvs == null) return;
        List<Kv> sorted = new ArrayList<>(kvs);
        sorted.sort(BY_KEY);
        List<Response> responses = byPrefix.computeIfAbsent(range.prefix(), absent -> new ArrayList<>());
        responses.add(
                Sorted.firstNotBelow(operation.revision() + 1, responses, Response::revision),
                new Response(operation, sorted));
    }

    /** Gives each key that a range shows, unless both the range before it and the one after it show the same. */
    void forEachShown(BiConsumer<Operation, Kv> consumer) {
        for (List<Response> responses : byPrefix.values()) {
            BitSet inPrevious = new BitSet();
            for (int i = 0; i < responses.size(); i++) {
                Response response = responses.get(i);
                List<Kv> next = i + 1 < responses.size() ? responses.get(i + 1).kvs() : List.of();
                BitSet repeated = new BitSet();
                int cursor = 0;
                for (int at = 0; at < response.kvs().size(); at++) {
                    Kv kv = response.kvs().get(at);
                    while (cursor < next.size() && BY_KEY.compare(next.get(cursor), kv) < 0) {
                        cursor++;
                    }
                    boolean inNext = cursor < next.size() && next.get(cursor).equals(kv);
                    if (inNext) repeated.set(cursor++);
                    if (!inNext || !inPrevious.get(at)) consumer.accept(response.operation(), kv);
                }
                inPrevious = repeated;
            }
        }
    }

    /** Adds, to each key, the absences in the ranges at the revisions that its steps mention, and in the next range. */
    void addAbsences(NavigableMap<String, KeySteps.OfKey> keys) {
        Map<String, long[]> mentioned = new HashMap<>();
        byPrefix.forEach((prefix, responses) -> {
            for (Map.Entry<String, KeySteps.OfKey> key :
                    keys.tailMap(prefix, true).entrySet()) {
                if (!key.getKey().startsWith(prefix)) break;
                List<KeyStep> steps = key.getValue().steps();
                addAbsences(
                        key.getKey(),
                        mentioned.computeIfAbsent(key.getKey(), absent -> revisions(steps)),
                        responses,
                        steps);
            }
        });
    }

    private static long[] revisions(List<KeyStep> steps) {
        long[] revisions = new long[steps.size()];
        Arrays.setAll(revisions, i -> steps.get(i).revision());
        Arrays.sort(revisions);
        return revisions;
    }

    private static void addAbsences(String key, long[] revisions, List<Response> responses, List<KeyStep> into) {
        Kv probe = new Kv(key, "");
        int next = 0;
        for (long revision : revisions) {
            if (next > 0 && responses.get(next - 1).revision() > revision) continue;
            next = Math.max(next, Sorted.firstNotBelow(revision, responses, Response::revision));
            while (next < responses.size()) {
                Response response = responses.get(next++);
                if (Collections.binarySearch(response.kvs(), probe, BY_KEY) < 0) {
                    into.add(
                            new KeyStep.Observation(response.revision(), response.operation(), null, KeySteps.MISSING));
                }
                if (response.revision() > revision) break;
            }
        }
    }
}
