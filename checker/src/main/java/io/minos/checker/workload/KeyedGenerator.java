package io.minos.checker.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Runs a copy of a generator on each key. A search is exponential in the writes that overlap on one key, and an
 * indeterminate write overlaps all later ones, so both are bounded.
 *
 * @param width how many keys take requests at a time
 */
record KeyedGenerator(int width, OperationGenerator template, List<Copy> copies) implements Combinator {
    static final int KEYS_MAX = 1_000;
    private static final int INDETERMINATE_MAX = 5;
    private static final int OVERLAPPING_MAX = 7;

    /** @param overlapping the writes that are in flight or indeterminate */
    record Copy(String key, OperationGenerator generator, int overlapping, int indeterminate) {
        boolean isRetired() {
            return indeterminate >= INDETERMINATE_MAX || generator.isExhausted();
        }

        Copy after(Step step) {
            return new Copy(key, step.next(), overlapping + (step.request().readOnly() ? 0 : 1), indeterminate);
        }

        Copy after(Completion completion) {
            int write = completion.request().readOnly() ? 0 : 1;
            boolean decided = completion.ok() || completion.failed();
            return new Copy(
                    key,
                    generator.observe(completion),
                    overlapping - (decided ? write : 0),
                    indeterminate + (decided ? 0 : write));
        }
    }

    @Override
    public Optional<Step> next(Context context) {
        List<Copy> live = new ArrayList<>(
                copies.stream().filter(copy -> !copy.isRetired()).toList());
        List<Integer> untried = new ArrayList<>(IntStream.range(0, live.size())
                .filter(index -> live.get(index).overlapping() < OVERLAPPING_MAX)
                .limit(width)
                .boxed()
                .toList());
        if (untried.size() < width) {
            // The number of a key's first request is unique also among several of these generators.
            live.add(new Copy(context.workload() + "/" + context.number(), template, 0, 0));
            Optional<Step> first = stepOf(live, live.size() - 1, context);
            if (first.isPresent()) return first;
            live.remove(live.size() - 1);
        }
        while (!untried.isEmpty()) {
            Optional<Step> step = stepOf(live, untried.remove(context.random().nextInt(untried.size())), context);
            if (step.isPresent()) return step;
        }
        return Optional.empty();
    }

    private Optional<Step> stepOf(List<Copy> live, int index, Context context) {
        Copy copy = live.get(index);
        return copy.generator()
                .next(context.withKey(copy.key()))
                .map(step -> Combinator.around(
                        step, new KeyedGenerator(width, template, Combinator.replaced(live, index, copy.after(step)))));
    }

    @Override
    public boolean isExhausted() {
        return template.isExhausted();
    }

    @Override
    public OperationGenerator observe(Completion completion) {
        String key = completion.request().firstKey();
        return new KeyedGenerator(
                width,
                template,
                copies.stream()
                        .map(copy -> copy.key().equals(key) ? copy.after(completion) : copy)
                        .toList());
    }
}
