package io.minos.scenarios.run.load;

import java.util.OptionalInt;

/** A token bucket that all clients share. Each new request adds a share of a token, and each retry takes a token. */
final class RetryBudget {
    /** Counting in hundredths of a token keeps percentages exact. */
    private static final int TOKEN = 100;

    private static final int TOKENS_MIN = 10;

    private final OptionalInt percent;
    private final long capacity;
    private long balance;

    /** The bucket begins full. It holds what one second of requests adds, and at least {@value #TOKENS_MIN} tokens. */
    RetryBudget(OptionalInt percent, double requestsPerSecond) {
        this.percent = percent;
        capacity = Math.max(TOKENS_MIN * TOKEN, Math.round(percent.orElse(0) * requestsPerSecond));
        balance = capacity;
    }

    void deposit() {
        balance = Math.min(capacity, balance + percent.orElse(0));
    }

    /** Returns whether a retry is allowed, and takes its token if so. */
    boolean withdraw() {
        if (percent.isEmpty()) return true;
        if (balance < TOKEN) return false;
        balance -= TOKEN;
        return true;
    }
}
