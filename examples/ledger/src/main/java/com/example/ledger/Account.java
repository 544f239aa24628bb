package com.example.ledger;

import java.io.Serializable;
import java.util.HashMap;

/** One account of the service. Money that is on hold cannot be held again until it is released. */
final class Account implements Serializable {
    private static final long serialVersionUID = 1;

    private long available;
    private final HashMap<String, Long> holds = new HashMap<>();
    /** The first response to each idempotency key. */
    private final HashMap<String, String> responses = new HashMap<>();

    /** Applies one of the commands that {@link LedgerClient#send} lists, and returns the response. */
    String apply(String command) {
        String[] words = command.split(" ");
        return switch (words[0]) {
            case "deposit" -> responses.computeIfAbsent(words[1], key -> deposit(Long.parseLong(words[2])));
            case "hold" -> responses.computeIfAbsent(words[1], key -> hold(key, Long.parseLong(words[2])));
            case "capture" -> holds.remove(words[1]) == null ? "no such hold" : "captured";
            case "release" -> release(words[1]);
            default -> available + " available";
        };
    }

    private String deposit(long amount) {
        available += amount;
        return "deposited " + amount;
    }

    private String hold(String key, long amount) {
        if (amount > available) {
            return "insufficient funds";
        }
        available -= amount;
        holds.put(key, amount);
        return "held " + amount;
    }

    private String release(String key) {
        if (!holds.containsKey(key)) {
            return "no such hold";
        }
        available += holds.remove(key);
        return "released";
    }

    /** Returns a copy for a snapshot. Leaving out the idempotency keys is the planted bug. */
    Account copy(boolean withKeys) {
        var copy = new Account();
        copy.available = available;
        copy.holds.putAll(holds);
        if (withKeys) {
            copy.responses.putAll(responses);
        }
        return copy;
    }
}
