package io.minos.checker.measure.assertion;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names of the test commands in a directory, in order. */
public record TestTemplate(List<String> commands) {
    /** Reads a directory, or throws an {@link IllegalArgumentException} that says what is wrong with it. */
    public static TestTemplate read(Path directory) {
        String[] names = directory.toFile().list();
        if (names == null) {
            throw new IllegalArgumentException("there is no readable directory " + directory);
        }
        List<String> commands = Stream.of(names)
                .sorted()
                .filter(name -> isCommand(directory.resolve(name)))
                .toList();
        if (commands.stream().noneMatch(CommandRole::isOfLoad)) {
            throw new IllegalArgumentException(directory + " needs a command whose name begins with parallel_driver_,"
                    + " serial_driver_, singleton_driver_ or anytime_");
        }
        return new TestTemplate(commands);
    }

    /** A command with a misspelled prefix or a missing permission is refused, since its checks would never run. */
    private static boolean isCommand(Path file) {
        String name = file.getFileName().toString();
        if (Files.isDirectory(file) || name.startsWith("helper_") || name.startsWith(".")) {
            return false;
        }
        boolean hasRole = Stream.of(CommandRole.values()).anyMatch(role -> role.includes(name));
        if (hasRole != Files.isExecutable(file)) {
            throw new IllegalArgumentException(file
                    + (hasRole
                            ? " is not executable; run chmod +x on it"
                            : " is executable, so its name must begin with "
                                    + Stream.of(CommandRole.values())
                                            .map(CommandRole::prefix)
                                            .collect(Collectors.joining(", "))
                                    + " or helper_"));
        }
        return hasRole;
    }

    /** Returns the commands of these roles, in the order of the roles. */
    public List<String> of(CommandRole... roles) {
        return Stream.of(roles)
                .flatMap(role -> commands.stream().filter(role::includes))
                .toList();
    }
}
