package io.minos.checker.workload.shape;

import io.minos.checker.history.Action;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.ObjectAction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says which shapes the requests of a history have. It takes them in order, since some shapes relate two requests. */
public final class ShapesFound {
    private static final Pattern KEY_ENDING = Pattern.compile("/\\d+([^\\d/][^/]*)$");
    private static final Pattern BELOW_SHAPED_PREFIX = Pattern.compile("\\w/p[^/]*p/\\d+");
    private static final Map<String, Shape> OF_VALUE = byForm(Shape.OF_VALUES);
    private static final Map<String, Shape> OF_KEY = byForm(Shape.OF_KEYS);

    private final Set<Kv> written = new HashSet<>();
    private final Map<String, Long> leases = new HashMap<>();
    private final Set<String> released = new HashSet<>();

    /** @param name of the form, as the object of "with" */
    public record Form(String name, Shapes shapes) {}

    private static Map<String, Shape> byForm(List<Shape> shapes) {
        Map<String, Shape> byForm = new HashMap<>();
        shapes.forEach(shape -> shape.forms().forEach(form -> byForm.put(form, shape)));
        return Map.copyOf(byForm);
    }

    /** Returns the forms in the next request. */
    public Set<Form> in(Action request) {
        Set<Form> found = new HashSet<>();
        Set<String> keys = new HashSet<>();
        new ArgumentMap(
                        key -> {
                            ofKey(key, found);
                            return key;
                        },
                        (key, value) -> {
                            ValueEncoding.formOf(value).ifPresent(form -> ofValue(form, found));
                            if (!keys.add(key)) found.add(whole(Shape.REPEATED_KEYS));
                            if (!written.add(new Kv(key, value))) found.add(whole(Shape.REPEATED_VALUES));
                            return value;
                        },
                        (key, value) -> value)
                .apply(request);
        ofObjects(request, found);
        ofScripts(request, found);
        return found;
    }

    private static void ofKey(String key, Set<Form> found) {
        if (BELOW_SHAPED_PREFIX.matcher(key).matches()) found.add(whole(Shape.PREFIXES));
        Matcher ending = KEY_ENDING.matcher(key);
        if (!ending.find()) return;
        Shape shape = OF_KEY.get(ending.group(1));
        if (shape != null) found.add(form(shape, "a key that ends in \"" + ending.group(1) + "\""));
        if (ending.group(1).startsWith("long")) found.add(new Form("", new Shapes(Set.of(), 0, key.length())));
    }

    private static void ofValue(String form, Set<Form> found) {
        Shape shape = OF_VALUE.get(form);
        if (shape != null) {
            found.add(form(shape, "the value ~" + form));
        } else if (!ValueEncoding.isLiteral(form)) {
            found.add(new Form("", new Shapes(Set.of(), Integer.parseInt(form.replace("B", "")), 0)));
        }
    }

    private void ofObjects(Action request, Set<Form> found) {
        boolean isWide = false;
        if (request instanceof ObjectAction.CounterAdd add) {
            if (add.delta() <= 0) {
                found.add(form(Shape.DECREMENTS, add.delta() == 0 ? "a delta of 0" : "a negative delta"));
            }
            isWide = add.delta() != (int) add.delta();
        } else if (request instanceof ObjectAction.Transfer move) {
            if (move.from().equals(move.to())) found.add(form(Shape.REPEATED_KEYS, "a transfer to the same account"));
            isWide = move.amount() > Integer.MAX_VALUE;
        } else if (request instanceof ObjectAction.OpenAccounts bank) {
            isWide = bank.balance() > Integer.MAX_VALUE;
        } else if (request instanceof ObjectAction.ListTxn txn) {
            isWide = txn.ops().stream()
                    .anyMatch(op -> op.append() != null && op.append().length() > 9);
        } else if (request instanceof LeaseAction.Put put) {
            Long former = leases.put(put.key(), put.lease());
            if (former != null && former != put.lease()) found.add(whole(Shape.LEASE_MOVES));
        }
        if (isWide) found.add(form(Shape.WIDE_NUMBERS, "a number beyond 32 bits in a " + request.f()));
    }

    private void ofScripts(Action request, Set<Form> found) {
        if (request instanceof LeaseAction.Grant grant && grant.ttl() > Short.MAX_VALUE) {
            found.add(form(Shape.LONG_LEASES, "a TTL beyond " + (grant.ttl() > Integer.MAX_VALUE ? 32 : 16) + " bits"));
        } else if (request instanceof LeaseAction.KeepAlive renewal
                && Long.valueOf(0).equals(renewal.ttl())) {
            found.add(whole(Shape.ENDED_LEASES)); // Every other use of an ended lease is meant to fail.
        } else if (request instanceof LockAction.Release release) {
            released.add(release.key());
        } else if (request instanceof LockAction.Try attempt && released.contains(attempt.key())) {
            found.add(whole(Shape.LOCK_MOVES));
        }
    }

    private static Form whole(Shape shape) {
        return new Form("the shape " + shape, new Shapes(Set.of(shape), 0, 0));
    }

    private static Form form(Shape shape, String name) {
        return new Form(name + " (shape " + shape + ")", new Shapes(Set.of(shape), 0, 0));
    }
}
