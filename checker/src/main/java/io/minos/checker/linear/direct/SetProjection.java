package io.minos.checker.linear.direct;

import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Counterexample;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Shrinker;
import io.minos.checker.linear.Wgl;
import io.minos.checker.model.FiniteSet;
import io.minos.checker.model.FiniteSet.Action;
import io.minos.checker.model.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Searches the history of a few elements of a set. An order of the whole history would also explain this part, so a
 * violation in the part is one of the whole.
 */
final class SetProjection {
    /** Of a run of reads that agree on the elements, so many at each end are kept. */
    private static final int EQUAL_READS_MAX = 16;

    private static final long STEPS_MAX = 500_000;
    private static final long WORDS_MAX = 1 << 21;

    private SetProjection() {}

    /** Returns normally if a short search finds no violation. */
    static void refute(List<ElementLife> suspects, List<Span<Action>> reads, FiniteSet set) throws Violation {
        List<ElementLife> needed = suspects.stream()
                .map(List::of)
                .filter(one -> search(project(one, reads), set).isPresent())
                .findFirst()
                .orElse(suspects);
        if (search(project(needed, reads), set).isEmpty()) return;
        for (ElementLife suspect : List.copyOf(needed)) {
            List<ElementLife> others =
                    needed.stream().filter(element -> element != suspect).toList();
            if (search(project(others, reads), set).isPresent()) needed = others;
        }
        List<Span<Action>> part = project(needed, reads);
        FiniteSet model = narrowed(set, part);
        Counterexample<Action> small = new Shrinker<>(new Wgl(), model, Budget.ofSteps(STEPS_MAX, WORDS_MAX))
                .shrink(part, search(part, set).orElseThrow());
        Finding.Blocked blamed = small.finding().blocked().get(0);
        String names = needed.stream().map(element -> element.name).collect(Collectors.joining(" and "));
        throw new Violation(
                "if all elements but " + names + " are ignored, " + blamed.why(),
                small.spans().stream()
                        .sorted(Comparator.comparing(span -> span.id() != blamed.id()))
                        .toList());
    }

    private static Optional<Finding.NotLinearizable> search(List<Span<Action>> part, FiniteSet set) {
        Finding finding = new Wgl().check(part, narrowed(set, part), Budget.ofSteps(STEPS_MAX, WORDS_MAX));
        return finding instanceof Finding.NotLinearizable violation ? Optional.of(violation) : Optional.empty();
    }

    private static FiniteSet narrowed(FiniteSet set, List<Span<Action>> part) {
        return new FiniteSet(set.name(), part.stream().map(Span::action).toList());
    }

    private static List<Span<Action>> project(List<ElementLife> elements, List<Span<Action>> reads) {
        List<SortedSet<String>> seen = new ArrayList<>();
        for (Span<Action> read : reads) {
            seen.add(elements.stream()
                    .map(element -> element.name)
                    .filter(((Action.Read) read.action()).seen()::contains)
                    .collect(Collectors.toCollection(TreeSet::new)));
        }
        List<Span<Action>> part = new ArrayList<>();
        elements.forEach(element -> part.addAll(element.operations));
        for (int i = 0; i < reads.size(); i++) {
            SortedSet<String> own = seen.get(i);
            boolean withinRun = i >= EQUAL_READS_MAX
                    && i + EQUAL_READS_MAX < reads.size()
                    && IntStream.rangeClosed(i - EQUAL_READS_MAX, i + EQUAL_READS_MAX)
                            .allMatch(near -> seen.get(near).equals(own));
            Span<Action> read = reads.get(i);
            if (!withinRun || overlapsAny(read, elements)) {
                part.add(new Span<>(read.id(), read.invoked(), read.returned(), new Action.Read(own)));
            }
        }
        part.sort(Comparator.comparingLong(Span::invoked));
        return part;
    }

    private static boolean overlapsAny(Span<Action> read, List<ElementLife> elements) {
        return elements.stream()
                .flatMap(element -> element.operations.stream())
                .anyMatch(span ->
                        span.invoked() <= read.returned() && read.invoked() <= span.returned() && !span.optional());
    }
}
