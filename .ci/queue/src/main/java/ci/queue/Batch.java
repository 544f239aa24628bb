package ci.queue;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Classes that several JVMs share. They agree through files in the directory, since a test may use their streams.
 *
 * @param classes in the order in which they are taken
 */
record Batch(Path directory, List<String> classes) {
    private static final String LIST = "classes";

    static Batch create(Path directory, List<String> classes) throws IOException {
        Files.write(Files.createDirectories(directory).resolve(LIST), classes);
        return new Batch(directory, classes);
    }

    static Batch open(Path directory) throws IOException {
        return new Batch(directory, Files.readAllLines(directory.resolve(LIST)));
    }

    /** Returns whether this JVM is the one that runs the class. */
    boolean take(String name) throws IOException {
        try {
            Files.createFile(claim(name));
            return true;
        } catch (FileAlreadyExistsException taken) {
            return false;
        }
    }

    List<String> waiting() {
        return classes.stream().filter(name -> !Files.exists(claim(name))).toList();
    }

    void finish(ClassResult result) throws IOException {
        result.write(result(result.name()));
    }

    /** Returns a result for every class, once no JVM serves the batch. A class that has none has failed. */
    List<ClassResult> results() throws IOException {
        List<ClassResult> results = new ArrayList<>();
        for (String name : classes) {
            results.add(
                    Files.exists(result(name))
                            ? ClassResult.read(result(name))
                            : new ClassResult(
                                    name, 0, 0, List.of(name + ": its JVM ended before the class did"), List.of()));
        }
        return results;
    }

    private Path claim(String name) {
        return directory.resolve(name + ".taken");
    }

    private Path result(String name) {
        return directory.resolve(name + ".result");
    }
}
