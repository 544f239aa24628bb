package io.minos.verifier.store;

/** A part of the store's state that a response can contradict. */
public sealed interface Cell {
    Cell REVISION = Counter.REVISION;
    Cell COMPACTION = Counter.COMPACTION;

    record OfKey(String key) implements Cell {
        @Override
        public String toString() {
            return key;
        }
    }

    record OfLease(long id) implements Cell {
        @Override
        public String toString() {
            return "lease " + id;
        }
    }

    enum Counter implements Cell {
        REVISION,
        COMPACTION
    }
}
