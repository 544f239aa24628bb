package io.minos.nemesis.network.toxiproxy;

import java.nio.ByteBuffer;

/** Bytes on their way through a chain of toxics, and when they arrived: what Toxiproxy calls a StreamChunk. The bytes are never changed. */
record Chunk(ByteBuffer bytes, long arrivedNanos) {
    int size() {
        return bytes.remaining();
    }

    /** The first so many bytes. */
    Chunk head(int size) {
        return new Chunk(bytes.slice(0, size), arrivedNanos);
    }

    /** All but the first so many bytes. */
    Chunk tail(int size) {
        return new Chunk(bytes.slice(size, size() - size), arrivedNanos);
    }

    Chunk arrivedAt(long nanos) {
        return new Chunk(bytes, nanos);
    }
}
