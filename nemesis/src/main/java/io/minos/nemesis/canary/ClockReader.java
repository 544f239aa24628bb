package io.minos.nemesis.canary;

import java.io.IOException;

/** Prints the wall clock in milliseconds for each line of input. It runs in a JVM that has no other class of Minos. */
final class ClockReader {
    private ClockReader() {}

    public static void main(String[] arguments) throws IOException {
        while (System.in.read() >= 0) {
            System.out.println(System.currentTimeMillis());
        }
    }
}
