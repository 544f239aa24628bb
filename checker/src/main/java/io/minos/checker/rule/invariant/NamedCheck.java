package io.minos.checker.rule.invariant;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.workload.Promise;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A promise as a user chooses it.
 *
 * @param description one line
 * @param promise what is promised, in a sentence
 * @param words its operations, one a line: {@code transfer {from, to, amount}}
 * @param maker takes what was told of one object
 */
public record NamedCheck(
        String name,
        String description,
        String promise,
        List<String> words,
        BiFunction<Recording, Terms, Promise> maker) {
    public NamedCheck {
        words = List.copyOf(words);
    }

    /**
     * What a history does not say of itself.
     *
     * @param total of all accounts; null: what the first read saw
     * @param overdrafts whether an account may hold less than nothing
     */
    public record Terms(@Nullable Long total, boolean overdrafts) {
        public static final Terms NONE = new Terms(null, false);
    }

    /**
     * Each object by itself.
     *
     * @throws io.minos.checker.history.HarnessFailure one line with the place of an operation that is none of {@link #words}
     */
    public Check of(Recording recording, Terms terms) {
        return new Told(
                name,
                promise,
                recording.objects().stream()
                        .map(object -> maker.apply(object, terms))
                        .toList());
    }

    private record Told(String name, String promise, List<Promise> objects) implements Check {
        @Override
        public CheckResult check(History history, Budget budget) {
            Ruling ruling = new Ruling(name, promise, history);
            List<String> judged =
                    objects.stream().map(object -> object.judge(ruling)).toList();
            if (judged.isEmpty()) {
                ruling.doubt("no response shows anything of the state, so there was nothing to check");
            } else if (objects.stream().allMatch(Promise::isVacuous)) {
                ruling.doubt("no read shows a write");
            }
            return ruling.result(
                    judged.size() == 1
                            ? judged.get(0)
                            : Quantity.of(judged.size(), "object") + ", each without a violation");
        }
    }
}
