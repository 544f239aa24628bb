package io.minos.scenarios.cli;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.scenarios.cli.check.CheckCommand;
import java.lang.reflect.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sets up what most commands need, on another processor while picocli reads the command line. It initializes no
 * class of Minos, so it cannot deadlock with the main thread.
 */
final class Preload extends Thread {
    private final List<String> words;

    Preload(String[] args) {
        super("preload");
        setDaemon(true);
        words = List.of(args);
    }

    @Override
    public void run() {
        // Java generates a class for each type of annotation, and this command has all that the others use.
        for (Class<?> type = CheckCommand.class; type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                discard(field.getAnnotations());
            }
        }
        if (words.contains("--model") || words.contains("-m")) {
            return; // The history of another tool needs no more.
        }
        discard(new ObjectMapper());
        // The search for a missing resource opens all jars, as the first search for a service would.
        discard(Preload.class.getResource("missing"));
    }

    /** Takes a result that was made only for the sake of the set-up behind it. */
    private static void discard(@Nullable Object unused) {}
}
