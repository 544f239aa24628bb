package io.minos.checker.internal.isolation;

import java.util.Arrays;

/** A growing list of ints without boxing. */
final class IntList {
    private int[] values;
    private int size;

    IntList() {
        this(0);
    }

    IntList(int expected) {
        values = new int[Math.max(4, expected)];
    }

    /** Makes room at once, since growing step by step leaves up to a third unused. */
    void reserve(int more) {
        if (size + more > values.length) values = Arrays.copyOf(values, size + more + (size + more) / 16);
    }

    /** Returns an array in which every element is -1, which stands for "none" throughout this package. */
    static int[] none(int length) {
        int[] array = new int[length];
        Arrays.fill(array, -1);
        return array;
    }

    /** Returns the index of the new element. */
    int add(int value) {
        if (size == values.length) values = Arrays.copyOf(values, size + size / 2);
        values[size] = value;
        return size++;
    }

    int get(int index) {
        return values[index];
    }

    void set(int index, int value) {
        values[index] = value;
    }

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    int last() {
        return values[size - 1];
    }

    int removeLast() {
        return values[--size];
    }

    void clear() {
        size = 0;
    }

    int[] toArray() {
        return Arrays.copyOf(values, size);
    }
}
