package io.minos.verifier.action;

import io.minos.verifier.action.KeyInstructions.OnKey;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Execution;
import io.minos.verifier.store.KeyEntry;
import java.math.BigInteger;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The instructions on the counters, accounts and lists that a store implements itself. Each object is one key. */
public final class ObjectInstructions {
    private ObjectInstructions() {}

    /** An object that was never written is the number 0, or the empty list. */
    private static String text(Execution execution, String key) {
        KeyEntry entry = execution.get(key);
        return entry == null ? "" : entry.value();
    }

    private static BigInteger number(Execution execution, String key) {
        String text = text(execution, key);
        return text.matches("-?\\d{1,40}") ? new BigInteger(text) : BigInteger.ZERO;
    }

    /** Each element has its length, so that no two lists have the same text. */
    public static String encode(List<String> elements) {
        return elements.stream()
                .map(element -> element.length() + ":" + element)
                .collect(Collectors.joining());
    }

    public record Add(String key, long delta) implements OnKey {
        @Override
        public void perform(Execution execution) {
            execution.put(
                    key, number(execution, key).add(BigInteger.valueOf(delta)).toString(), 0);
        }

        @Override
        public boolean writes() {
            return true;
        }
    }

    /** Claims the value of a counter, or the balance of an account. */
    public record Sum(String key, long shown) implements OnKey {
        @Override
        public void perform(Execution execution) {
            BigInteger held = number(execution, key);
            execution.require(
                    held.equals(BigInteger.valueOf(shown)),
                    new Cell.OfKey(key),
                    () -> "it shows " + key + " as " + shown + ", but the sum is " + held);
        }
    }

    /**
     * Moves an amount from one account to another, unless the first account holds less.
     *
     * @param succeeded null without a response
     */
    public record Transfer(Add debit, Add credit, @Nullable Boolean succeeded) implements Instruction {
        @Override
        public void perform(Execution execution) {
            BigInteger balance = number(execution, debit.key);
            boolean isCovered = balance.compareTo(BigInteger.valueOf(credit.delta)) >= 0;
            execution.require(
                    succeeded == null || succeeded == isCovered,
                    new Cell.OfKey(debit.key),
                    () -> "it " + (isCovered ? "refuses" : "moves") + " " + credit.delta + " from a balance of "
                            + balance);
            if (execution.conditions().succeeds(succeeded, isCovered)) {
                Instruction.of(debit, credit).perform(execution);
            }
        }

        @Override
        public Instruction request() {
            return new Transfer(debit, credit, null);
        }

        @Override
        public void visit(Consumer<Instruction> visitor) {
            List.of(this, debit, credit).forEach(visitor);
        }
    }

    public record Append(String key, String element) implements OnKey {
        @Override
        public void perform(Execution execution) {
            execution.put(key, text(execution, key) + encode(List.of(element)), 0);
        }

        @Override
        public boolean writes() {
            return true;
        }
    }

    /** Claims the elements of a list. */
    public record Elements(String key, String encoded) implements OnKey {
        public Elements(String key, List<String> shown) {
            this(key, encode(shown));
        }

        @Override
        public void perform(Execution execution) {
            execution.require(
                    text(execution, key).equals(encoded),
                    new Cell.OfKey(key),
                    () -> "it shows other elements than the list " + key + " has");
        }
    }
}
