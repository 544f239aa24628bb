package io.minos.checker.model.named;

import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Refusals;
import io.minos.checker.model.ImpossibleResponse;
import io.minos.checker.model.Model;
import io.minos.checker.model.Span;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A model as a user chooses it.
 *
 * @param description one line
 * @param words its operations, one a line: {@code cas [old new]}
 * @param vocabulary from what a history tells to the model's actions
 * @param model of the object of that name, given all that was done to it; operations on objects of different names are judged
 *     apart (Jepsen's independent keys)
 * @param puts the operation that puts something into an object that is new; null: it begins as it is
 */
public record NamedModel<S, A>(String name, String description, List<String> words, Vocabulary<A> vocabulary, BiFunction<String, Collection<A>, Model<S, A>> model,
        @Nullable String puts) {
    public NamedModel {
        words = List.copyOf(words);
    }

    public NamedModel(String name, String description, List<String> words, Vocabulary<A> vocabulary, BiFunction<String, Collection<A>, Model<S, A>> model) {
        this(name, description, words, vocabulary, model, null);
    }

    public Model<S, A> of(String object, Collection<A> actions) {
        return model.apply(object, actions);
    }

    /**
     * Returns the spans of each object by its name. An object without a name is called as the model.
     *
     * @param refused says of each failed operation whether its failure is an answer of the object
     * @throws io.minos.checker.history.HarnessFailure one line with the number of the line that is not in the model's vocabulary
     */
    public Map<String, List<Span<A>>> spans(Recording recording, Refusals refused) {
        Map<String, List<Span<A>>> spans = new TreeMap<>();
        recording.each(operation -> {
            A action = operation.failed() && !refused.includes(operation) ? null : action(operation);
            return action != null && spans.computeIfAbsent(operation.key() == null ? name : operation.key(), absent -> new ArrayList<>())
                    .add(new Span<>(operation.index(), operation.invoked(), operation.returned(), action));
        });
        return spans;
    }

    private @Nullable A action(Recorded operation) {
        Told.Ending ending = operation.ok() ? Told.Ending.OK : operation.failed() ? Told.Ending.REFUSED : Told.Ending.UNKNOWN;
        try {
            return vocabulary.action(new Told(operation.process(), operation.f(), operation.argument(), operation.answered(), ending,
                    Refusals.keyWasMissing(operation)));
        } catch (ImpossibleResponse e) {
            throw new ImpossibleResponse(e.getMessage() + " (" + name + ")");
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + " (" + name + ")", e);
        }
    }
}
