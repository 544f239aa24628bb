package io.minos.scenarios.store.profile;

import io.minos.checker.history.index.FaultTrait;
import io.minos.format.Types;
import io.minos.format.Typos;
import io.minos.format.ValueType;
import io.minos.nemesis.fault.FaultKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Resolves a list of faults in a store's guarantees. A trait stands for every kind that has it, so the list also fits
 * the kinds that Minos gains later. A leading minus takes a kind out again.
 */
public final class KindNames {
    private static final String WITHOUT = "-";

    private KindNames() {}

    /** Returns the type of one of {@link #words}. Its complaint lists only the traits, because there are many kinds. */
    static ValueType<String> word() {
        List<String> words = words();
        List<String> traits = words.stream()
                .filter(word -> FaultTrait.named(word).isPresent())
                .toList();
        return Types.choice(
                words,
                word -> word,
                (word, at) -> at.wrong("cannot be \"" + word + "\""
                        + Typos.hint(word, words)
                        + "; allowed are the kinds of fault, also with a minus, and the traits that"
                        + " some kind always has: " + String.join(", ", traits)));
    }

    /** Returns the names of all kinds and of all traits that some kind always has, and then the kinds with a minus. */
    public static List<String> words() {
        List<String> kinds = Stream.of(FaultKind.values()).map(FaultKind::text).toList();
        return Stream.of(
                        kinds.stream(),
                        Stream.of(FaultTrait.values())
                                .filter(trait -> !having(trait).isEmpty())
                                .map(FaultTrait::text),
                        kinds.stream().map(WITHOUT::concat))
                .flatMap(words -> words)
                .toList();
    }

    private static List<String> having(FaultTrait trait) {
        return Stream.of(FaultKind.values())
                .filter(kind -> kind.definition().has(trait))
                .map(FaultKind::text)
                .toList();
    }

    /** Returns the kinds that some of {@link #words} stand for, in alphabetical order. */
    public static List<String> resolve(List<String> words) {
        Set<String> kinds = new TreeSet<>();
        for (String word : words) {
            Optional<FaultTrait> trait = FaultTrait.named(word);
            if (trait.isPresent()) {
                kinds.addAll(having(trait.get()));
            } else if (!word.startsWith(WITHOUT)) {
                kinds.add(word);
            }
        }
        kinds.removeIf(kind -> words.contains(WITHOUT + kind));
        return List.copyOf(kinds);
    }
}
