package io.minos.scenarios.scenario.shape;

import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Effects;
import io.minos.checker.history.Kv;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Seen;
import io.minos.checker.workload.shape.RawBytes;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** A map with the named flaw, or with none. */
final class FlawedStore implements Store {
    private final String flaw;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Map<String, List<String>> logs = new HashMap<>();
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, Long> numbers = new HashMap<>();

    FlawedStore(String flaw) {
        this.flaw = flaw;
    }

    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        boolean isSpared = flaw.endsWith("unless-compared") && operation.asked() instanceof Action.Cas;
        if (!isSpared && operation.asked().effects().writes().stream().anyMatch(this::rejects)) {
            return CompletableFuture.completedFuture(Outcome.of(new CallError("rejected", true, "")));
        }
        return CompletableFuture.completedFuture(Outcome.ok(new Answer(
                operation.asked() instanceof ObjectAction object ? ofNumbers(object) : ofValues(operation.asked()))));
    }

    private boolean rejects(Effects.Write write) {
        return switch (flaw) {
            case "rejects-lines", "rejects-lines-unless-compared" ->
                write.value() != null && write.value().contains("\n");
            case "rejects-large" -> write.value() != null && write.value().length() > 1_000;
            case "rejects-blanks" -> write.key().contains(" ");
            case "rejects-half" -> random.nextBoolean();
            default -> false;
        };
    }

    private Action ofMessages(CustomAction request) {
        List<String> messages = logs.computeIfAbsent(request.key(), key -> new ArrayList<>());
        return request.answered(
                switch (request.name()) {
                    case "dequeue" -> messages.isEmpty() ? null : messages.remove(0);
                    case "poll" ->
                        IntStream.range(request.value().asInt(), messages.size())
                                .mapToObj(offset -> List.of(offset, messages.get(offset)))
                                .toList();
                    default -> {
                        messages.add(kept(request.value().asText()));
                        yield request.name().equals("send") ? messages.size() - 1 : null;
                    }
                });
    }

    private Action ofValues(Action request) {
        if (request instanceof CustomAction custom) return ofMessages(custom);
        if (request instanceof Action.Read read) return new Action.Read(read.key(), false, get(read.key()));
        if (request instanceof Action.Range range) {
            return new Action.Range(
                    range.prefix(),
                    false,
                    numbers.keySet().stream()
                            .map(key -> new Kv(key, "" + numbers.get(key)))
                            .toList(),
                    numbers.size());
        }
        if (request instanceof Action.Write write) put(write.key(), write.value());
        if (request instanceof Action.Delete delete) values.remove(stored(delete.key()));
        if (request instanceof Action.Cas cas) {
            boolean equal = Objects.equals(get(cas.key()).value(), cas.expect());
            if (equal) put(cas.key(), cas.value());
            return new Action.Cas(cas.key(), cas.expect(), cas.value(), equal, null);
        }
        Set<String> written = new HashSet<>();
        return !(request instanceof Action.Txn txn)
                ? request
                : txn.response(
                        true,
                        txn.micros().stream()
                                .map(micro -> {
                                    if (micro instanceof Action.Micro.Delete) values.remove(stored(micro.key()));
                                    if (micro instanceof Action.Micro.Write write
                                            && (written.add(write.key()) || !flaw.equals("first-write-wins"))) {
                                        put(write.key(), write.value());
                                    }
                                    return micro instanceof Action.Micro.Read
                                            ? new Action.Micro.Read(micro.key(), get(micro.key()))
                                            : micro;
                                })
                                .toList());
    }

    private Action ofNumbers(ObjectAction request) {
        long first = numbers.getOrDefault(request.firstKey(), 0L);
        if (request instanceof ObjectAction.CounterRead read) return new ObjectAction.CounterRead(read.key(), first);
        if (request instanceof ObjectAction.CounterAdd add) set(add.key(), first + add.delta());
        if (request instanceof ObjectAction.OpenAccounts bank) bank.keys().forEach(key -> set(key, bank.balance()));
        if (request instanceof ObjectAction.Transfer move) {
            long before = numbers.get(move.to());
            if (first >= move.amount()) {
                set(move.from(), first - move.amount());
                set(move.to(), (flaw.equals("reads-both-first") ? before : numbers.get(move.to())) + move.amount());
            }
            return new ObjectAction.Transfer(move.from(), move.to(), move.amount(), first >= move.amount());
        }
        return !(request instanceof ObjectAction.Balances read)
                ? request
                : new ObjectAction.Balances(
                        read.keys(),
                        read.keys().stream()
                                .map(key -> new ObjectAction.Balance(key, numbers.get(key)))
                                .toList());
    }

    private void set(String key, long number) {
        numbers.put(
                key, flaw.equals("32-bits") ? (int) number : flaw.equals("unsigned") ? Math.max(0, number) : number);
    }

    private Seen get(String key) {
        String value = values.get(stored(key));
        return value == null ? Seen.MISSING : new Seen(new Kv(key, value));
    }

    private void put(String key, String value) {
        values.put(stored(key), kept(value));
    }

    private String kept(String value) {
        return switch (flaw) {
            case "decodes" -> new String(RawBytes.of(value), StandardCharsets.UTF_8);
            case "unsigned" -> value.replace("-", "");
            case "doubles" -> value.matches("-?\\d+") ? Long.toString((long) Double.parseDouble(value)) : value;
            case "omits-empty" -> value.isEmpty() ? null : value;
            case "trims" -> value.strip();
            case "latin-1" -> new String(value.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1);
            case "ends-at-nul" -> value.split("\0", 2)[0];
            case "cuts-values" -> value.substring(0, Math.min(4096, value.length()));
            default -> RawBytes.text(RawBytes.of(value));
        };
    }

    private String stored(String key) {
        return switch (flaw) {
            case "ignores-case" -> key.toLowerCase(Locale.ROOT);
            case "ends-at-separator" -> key.split("[?#]", 2)[0];
            case "normalizes" -> Normalizer.normalize(key, Normalizer.Form.NFC);
            case "cuts-keys" -> key.substring(0, Math.min(32, key.length()));
            default -> key;
        };
    }
}
