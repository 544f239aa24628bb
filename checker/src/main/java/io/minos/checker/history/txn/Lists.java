package io.minos.checker.history.txn;

import com.carrotsearch.hppc.IntArrayList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The lists that were read. Of a key's reads one is usually the beginning of another: what begins alike is kept once, and a
 * read is a list and a length. Each key has a main list, the longest read of it.
 */
public final class Lists {
    public static final int NONE = -1;

    private final List<IntArrayList> lists = new ArrayList<>();
    private final IntArrayList keys = new IntArrayList();
    private final IntArrayList mains = new IntArrayList();

    /** @return the list that begins with the elements */
    int add(int key, int[] elements, int length) {
        while (mains.size() <= key) mains.add(NONE);
        int main = mains.get(key);
        if (main == NONE) return newMain(key, elements, length);
        IntArrayList list = lists.get(main);
        int common = common(list, elements, length);
        if (common == length) return main;
        if (common == list.size()) {
            list.add(elements, common, length - common);
            return main;
        }
        return length > list.size() ? newMain(key, elements, length) : newList(key, elements, length);
    }

    private int newMain(int key, int[] elements, int length) {
        int list = newList(key, elements, length);
        mains.set(key, list);
        return list;
    }

    private int newList(int key, int[] elements, int length) {
        IntArrayList list = new IntArrayList(length);
        list.add(elements, 0, length);
        lists.add(list);
        keys.add(key);
        return lists.size() - 1;
    }

    /** Returns how many elements two lists have in common at their beginnings. */
    public int common(int list, int other) {
        return common(lists.get(list), lists.get(other).buffer, lists.get(other).size());
    }

    private static int common(IntArrayList list, int[] other, int length) {
        int both = Math.min(list.size(), length);
        int mismatch = Arrays.mismatch(list.buffer, 0, both, other, 0, both);
        return mismatch < 0 ? both : mismatch;
    }

    public int count() {
        return lists.size();
    }

    public IntArrayList list(int list) {
        return lists.get(list);
    }

    public int key(int list) {
        return keys.get(list);
    }

    /** {@link #NONE} if nobody read the key. */
    public int main(int key) {
        return key < mains.size() ? mains.get(key) : NONE;
    }
}
