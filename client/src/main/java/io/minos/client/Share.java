package io.minos.client;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Says yes to an exact share of those who ask, evenly spread and beginning with the first. Thread-safe. */
final class Share implements BooleanSupplier {
    private final int percent;
    private final AtomicLong asked = new AtomicLong();

    Share(int percent) {
        if (percent < 0 || percent > 100) {
            throw new IllegalArgumentException("a share must be 0% to 100%, not " + percent + "%");
        }
        this.percent = percent;
    }

    @Override
    public boolean getAsBoolean() {
        return asked.getAndIncrement() * percent % 100 < percent;
    }
}
