package io.minos.scenarios.scenario;

import io.minos.scenarios.scenario.section.ConfiguredFile;
import io.minos.scenarios.store.AttachableStore;
import io.minos.scenarios.store.Stores;
import java.io.File;
import java.util.Optional;
import java.util.stream.Stream;

/** The store under test, as {@code --target} and a scenario's {@code cluster} name it. It prints as it was written. */
public sealed interface StoreTarget {
    /** The target of a scenario that names none. */
    StoreTarget DEFAULT = parse(Stores.DEFAULT_TARGET);

    /** A built-in store or a user's class, with what follows the colon, which is mostly the path of its program. */
    record Installed(String kind, Optional<String> detail) implements StoreTarget {
        @Override
        public String toString() {
            return kind + detail.map(":"::concat).orElse("");
        }
    }

    /**
     * The store that a scenario file describes by its commands or its containers.
     *
     * @param written the file and its parameters, in the user's order
     */
    record Program(String written, ConfiguredFile source) implements StoreTarget {
        private static final String KIND = "program";

        public Program(String written) {
            this(written, ConfiguredFile.parse(written));
        }

        @Override
        public String kind() {
            return KIND;
        }

        @Override
        public String toString() {
            return KIND + ":" + written;
        }
    }

    /** @param written a scenario file that names a Maelstrom program, or the program itself */
    record Maelstrom(String written, ConfiguredFile source) implements StoreTarget {
        private static final String KIND = "maelstrom";

        public Maelstrom(String written) {
            this(written, ConfiguredFile.parse(written));
        }

        @Override
        public String kind() {
            return KIND;
        }

        @Override
        public String toString() {
            return KIND + ":" + written;
        }
    }

    /** A cluster that runs already. */
    record Attached(Endpoints members) implements StoreTarget {
        private static final String KIND = "attach";
        private static final String THROUGH = " through ";

        private static Attached parse(String text) {
            String[] parts = text.split(THROUGH, AttachableStore.of(text).isPresent() ? 1 : 2);
            return new Attached(new Endpoints(
                    Endpoints.parse(parts[0]).urls(),
                    parts.length > 1 ? Optional.of(StoreTarget.parse(parts[1])) : Optional.empty()));
        }

        @Override
        public String kind() {
            return KIND;
        }

        @Override
        public String toString() {
            return KIND + ":" + members
                    + members.client().map(client -> THROUGH + client).orElse("");
        }
    }

    /** Accepts every name, since a user's class may not be loaded yet; {@link #isKnown} tells whether it is a store's. */
    static StoreTarget parse(String text) {
        String[] parts = text.split(":", 2);
        if (parts.length == 1 || parts[1].isEmpty()) {
            return new Installed(parts[0], Stream.of(parts).skip(1).findFirst());
        }
        return switch (parts[0]) {
            case Program.KIND -> new Program(parts[1]);
            case Maelstrom.KIND -> new Maelstrom(parts[1]);
            case Attached.KIND -> Attached.parse(parts[1]);
            default -> new Installed(parts[0], Optional.of(parts[1]));
        };
    }

    /** Returns whether a user's text names a store that Minos can start. */
    static boolean isKnown(String text) {
        return Stores.isTarget(text) || text.matches(Maelstrom.KIND + ":.+");
    }

    /** Returns the word before the colon, such as {@code etcd}, {@code program} or the name of a class. */
    String kind();

    /** Returns the file that describes the store, if one does. */
    default Optional<ConfiguredFile> file() {
        return switch (this) {
            case Program program -> Optional.of(program.source());
            case Maelstrom maelstrom -> Optional.of(maelstrom.source());
            case Installed _, Attached _ -> Optional.empty();
        };
    }

    /** Returns the target of the same kind with another file, or with other values for its parameters. */
    default StoreTarget describedBy(ConfiguredFile other) {
        return parse(kind() + ":" + other.file() + other.query());
    }

    /** Returns the members of a cluster that runs already; nothing if Minos starts the cluster. */
    default Optional<Endpoints> endpoints() {
        return this instanceof Attached(Endpoints members) ? Optional.of(members) : Optional.empty();
    }

    /** Returns the store whose clients send the requests, which differs only for a cluster that runs already. */
    default StoreTarget client() {
        return endpoints().flatMap(Endpoints::client).orElse(this);
    }

    default boolean isProgram() {
        return this instanceof Program;
    }

    default boolean isClass() {
        return kind().contains(".");
    }

    /** Returns whether the clients are a user's adapter or class. */
    default boolean isUsers() {
        return isProgram() || isClass();
    }

    /** Returns a target that names the same files from every working directory. */
    default StoreTarget absolute() {
        return file().or(() -> this instanceof Installed installed
                        ? installed.detail().map(ConfiguredFile::parse)
                        : Optional.empty())
                .filter(named -> new File(named.file()).exists())
                .map(named -> describedBy(new ConfiguredFile(
                        named.path().toAbsolutePath().normalize().toString(), named.values())))
                .orElse(this);
    }
}
