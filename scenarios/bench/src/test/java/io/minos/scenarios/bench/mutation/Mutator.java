package io.minos.scenarios.bench.mutation;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Values;
import io.minos.checker.history.WatchStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Draws mutations of a history: of each field and each kind of edit the same number, early in the history and late. */
final class Mutator {
    /** Enough responses of one kind to find, for each edit, some that make it impossible. */
    private static final int RESPONSES_TRIED_MAX = 400;

    private record Response(Event event, Operation operation) {}

    private Mutator() {}

    /** @param each how many mutations of each field and edit are drawn from each half of the history */
    static List<HistoryMutation> draw(History history, MutationRules rules, int each, RandomGenerator random) {
        List<HistoryMutation> drawn = new ArrayList<>();
        for (List<Response> ofKind : responses(history).values()) {
            int middle = ofKind.size() / 2;
            draw(ofKind.subList(0, middle), rules, each, random, drawn);
            draw(ofKind.subList(middle, ofKind.size()), rules, each, random, drawn);
        }
        return drawn;
    }

    private static void draw(
            List<Response> responses,
            MutationRules rules,
            int each,
            RandomGenerator random,
            List<HistoryMutation> into) {
        List<Response> left = new ArrayList<>(responses);
        Map<String, Integer> counts = new HashMap<>();
        for (int tried = 0; tried < RESPONSES_TRIED_MAX && !left.isEmpty(); tried++) {
            Response response = left.remove(random.nextInt(left.size()));
            FieldWalk walk = new FieldWalk(response.event(), response.operation(), random, site -> {
                for (HistoryMutation mutation : rules.mutations(site, random)) {
                    if (counts.merge(mutation.path() + " " + mutation.edit(), 1, Integer::sum) <= each) {
                        into.add(mutation);
                    }
                }
            });
            rules.body(response.event(), response.operation()).ifPresent(walk::walk);
        }
    }

    /** Keeps the rare kinds of watch response apart, so that each is drawn. */
    private static String variety(Event event, Operation operation) {
        if (!event.f().equals(F.WATCH_RESPONSE) || !(operation.action() instanceof Action.Watch watch)) return "";
        WatchStream.Message message = new Values().message(event);
        return message.fragment() ? " fragment" : message.canceled() ? " canceled" : watch.binary() ? " binary" : "";
    }

    /** Returns the responses by their kind, each kind in the order of the history. */
    private static Map<String, List<Response>> responses(History history) {
        Map<String, List<Response>> byKind = new TreeMap<>();
        Map<String, Operation> open = new HashMap<>();
        for (Event event : history.events()) {
            history.operation(event.index()).ifPresent(operation -> open.put(event.process(), operation));
            Operation operation = open.get(event.process());
            if (operation != null && (event.type() == Event.Type.OK || event.f().equals(F.WATCH_RESPONSE))) {
                String kind = event.f()
                        + (operation.action().serializable() ? " serializable" : "")
                        + variety(event, operation);
                byKind.computeIfAbsent(kind, absent -> new ArrayList<>()).add(new Response(event, operation));
            }
        }
        return byKind;
    }
}
