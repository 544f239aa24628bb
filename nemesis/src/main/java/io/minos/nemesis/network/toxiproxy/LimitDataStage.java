package io.minos.nemesis.network.toxiproxy;

import io.minos.nemesis.network.toxiproxy.Attributes.LimitData;
import org.jspecify.annotations.Nullable;

final class LimitDataStage extends Stage {
    private final long bytesMax;
    private long passedBytes;

    LimitDataStage(LimitData attributes) {
        bytesMax = attributes.bytes();
    }

    /** What has passed on this connection counts against the new limit too. */
    @Override
    void follow(Stage changed) {
        passedBytes = changed instanceof LimitDataStage limit ? limit.passedBytes : 0;
    }

    @Override
    @Nullable Chunk poll(long nowNanos) {
        Chunk chunk = waiting.poll();
        if (chunk == null) {
            return null;
        }
        int size = (int) Math.max(0, Math.min(chunk.size(), bytesMax - passedBytes));
        passedBytes += size;
        if (passedBytes >= bytesMax) {
            close();
        }
        return size == 0 ? null : chunk.head(size);
    }
}
