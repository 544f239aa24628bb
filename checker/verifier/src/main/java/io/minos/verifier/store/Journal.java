package io.minos.verifier.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Records how to undo each change of the state, so that a refused request or an impossible step leaves no trace. */
public final class Journal {
    private final List<Runnable> undoings = new ArrayList<>();

    public void onUndo(Runnable undoing) {
        undoings.add(undoing);
    }

    /** Sets an entry of a map, or removes the entry if the value is null. */
    public <K, V> void set(Map<K, V> map, K key, @Nullable V value) {
        V old = value == null ? map.remove(key) : map.put(key, value);
        onUndo(old == null ? () -> map.remove(key) : () -> map.put(key, old));
    }

    public <E> void append(List<E> list, E element) {
        list.add(element);
        onUndo(() -> list.remove(list.size() - 1));
    }

    public int mark() {
        return undoings.size();
    }

    /** Undoes every change since {@link #mark} returned this number. */
    public void undoTo(int mark) {
        while (undoings.size() > mark) undoings.remove(undoings.size() - 1).run();
    }

    /** Makes all changes final. */
    public void forget() {
        undoings.clear();
    }
}
