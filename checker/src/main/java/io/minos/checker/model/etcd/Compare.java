package io.minos.checker.model.etcd;

/**
 * Holds when it does so of every key in the range; of a range without keys, when it does so of a key that was never there.
 *
 * @param number the operand of every target but {@link Target#VALUE}
 * @param value the operand of that
 */
public record Compare(KeyRange range, Target target, Result result, long number, String value) {
    public enum Target { VERSION, CREATE, MOD, VALUE, LEASE }

    public enum Result { EQUAL, GREATER, LESS, NOT_EQUAL }

    public static Compare number(String key, Target target, Result result, long number) {
        return new Compare(KeyRange.of(key), target, result, number, "");
    }

    public static Compare value(String key, Result result, String value) {
        return new Compare(KeyRange.of(key), Target.VALUE, result, 0, value);
    }
}
