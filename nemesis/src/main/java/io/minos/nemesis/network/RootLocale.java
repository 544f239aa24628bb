package io.minos.nemesis.network;

import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * toxiproxy-java 2.1.7 spells the words of Toxiproxy's API in the user's language: in Turkish the toxic {@code timeout} becomes
 * {@code tımeout}, which no Toxiproxy knows. Where that is so, the library is called in no language. Thread-safe.
 */
final class RootLocale {
    /** Calls under way, during which the whole process has no language. */
    private static int calls;

    private static Locale before = Locale.ROOT;
    private static Locale display = Locale.ROOT;
    private static Locale format = Locale.ROOT;

    private RootLocale() {}

    static <T> T during(Callable<T> call) throws Exception {
        boolean entered = enter();
        try {
            return call.call();
        } finally {
            if (entered) {
                leave();
            }
        }
    }

    private static synchronized boolean enter() {
        if (calls == 0) {
            before = Locale.getDefault();
            display = Locale.getDefault(Locale.Category.DISPLAY);
            format = Locale.getDefault(Locale.Category.FORMAT);
            if (spellsAsTheApi(before)) {
                return false;
            }
            Locale.setDefault(Locale.ROOT);
        }
        calls++;
        return true;
    }

    private static boolean spellsAsTheApi(Locale locale) {
        return "I".toLowerCase(locale).equals("i") && "i".toUpperCase(locale).equals("I");
    }

    private static synchronized void leave() {
        calls--;
        if (calls == 0) {
            Locale.setDefault(before);
            Locale.setDefault(Locale.Category.DISPLAY, display);
            Locale.setDefault(Locale.Category.FORMAT, format);
        }
    }
}
