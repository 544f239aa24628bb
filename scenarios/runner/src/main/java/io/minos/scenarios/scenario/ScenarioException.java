package io.minos.scenarios.scenario;

import io.minos.format.YamlTree;
import io.minos.format.output.Secrets;
import java.util.function.Supplier;

/** A scenario that cannot be run as written: one line, naming the file, the field and what is allowed. */
public final class ScenarioException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private static final int MESSAGE_MAX = 1_500;

    private final String file;
    private final String path;
    private final String what;

    public ScenarioException(String message) {
        this(message, "", "", "");
    }

    /** @param path of the field that is wrong, such as {@code faults[0].target}; empty: the file as a whole */
    public ScenarioException(String file, String path, String what) {
        this(path.isEmpty() ? file + ": " + what : file + ": " + path + " " + what, file, path, what);
    }

    private ScenarioException(String message, String file, String path, String what) {
        super(brief(Secrets.masked(message)));
        this.file = file;
        this.path = path;
        this.what = what;
    }

    /** A message may quote a value of any length. Its beginning says where that is, and its end what is allowed. */
    private static String brief(String message) {
        return message.length() <= MESSAGE_MAX ? message : message.substring(0, MESSAGE_MAX / 5) + "…" + message.substring(message.length() - MESSAGE_MAX * 4 / 5);
    }

    /** What {@code reader} makes of a file with this text; a complaint says where in the text the field is. */
    public static <T> T located(String yaml, Supplier<T> reader) {
        try {
            return reader.get();
        } catch (ScenarioException e) {
            throw e.path.isEmpty() ? e : YamlTree.place(yaml, e.path).map(e::at).orElse(e);
        }
    }

    /** As {@link #located(String, Supplier)}, for a step that knows the scenario but not the name of its file. */
    public static <T> T located(String file, String yaml, Supplier<T> step) {
        return located(yaml, () -> {
            try {
                return step.get();
            } catch (ScenarioException e) {
                throw e.path.isEmpty() ? e : new ScenarioException(file, e.path, e.what);
            }
        });
    }

    private ScenarioException at(String place) {
        return new ScenarioException(file + " " + place + ": " + path + " " + what, file, path, what);
    }
}
