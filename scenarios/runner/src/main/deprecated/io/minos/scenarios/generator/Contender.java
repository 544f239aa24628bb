package io.minos.scenarios.generator;

/** One who contends for the lock of this number, as the signatures of {@code LockGenerator} name it. */
record Contender(int lock) {}
