package io.minos.scenarios.bench.storemutation;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.bench.BenchProcess;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The classes of the plain store in a directory: the original, a copy with probes, and each mutant. */
final class StoreBuilds {
    static final String ORIGINAL = "original";
    static final String PROBED = "probed";
    static final String INDEX = "mutants.json";

    private final Path directory;
    private final List<StoreMutant> mutants;

    /** Generates them unless they are there, so that a benchmark stays with the store that it began with. */
    StoreBuilds(Path checkout, Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        if (!Files.exists(directory.resolve(INDEX))) generate(checkout.resolve("scenarios/bench"));
        mutants = List.of(new ObjectMapper().readValue(directory.resolve(INDEX).toFile(), StoreMutant[].class));
    }

    private void generate(Path module) throws IOException, InterruptedException {
        Path libraries = module.resolve("target/store-mutations");
        Path original = Files.createDirectories(directory.resolve(ORIGINAL).resolve(StoreMutant.PACKAGE));
        try (Stream<Path> classes = Files.list(module.resolve("target/classes/" + StoreMutant.PACKAGE))) {
            for (Path file : classes.toList()) {
                Files.write(original.resolve(file.getFileName()), Files.readAllBytes(file));
            }
        }
        Files.write(directory.resolve("gson.jar"), Files.readAllBytes(libraries.resolve("gson.jar")));
        Files.write(adapter(), resource("adapter.pl"));
        List<String> command = JavaCommand.of(
                "-XX:TieredStopAtLevel=1",
                "-cp",
                libraries.resolve("pitest.jar") + ":" + System.getProperty("java.class.path"),
                getClass().getPackageName() + ".MutantGenerator",
                module.resolve("src/main/java/" + StoreMutant.PACKAGE).toString(),
                directory.toString());
        try (var pit = new BenchProcess(command, Map.of(), directory.resolve("generator.log"), Duration.ZERO)) {
            if (!pit.awaitEnd(Duration.ofMinutes(5)) || pit.process().exitValue() != 0) {
                throw new IOException("could not generate the mutants: see " + directory.resolve("generator.log"));
            }
        }
    }

    static byte[] resource(String name) throws IOException {
        try (InputStream in = StoreBuilds.class.getResourceAsStream(name)) {
            return in.readAllBytes();
        }
    }

    /** Returns all mutants in the order of a seed, so that a larger sample contains each smaller one. */
    List<StoreMutant> shuffled(long seed) {
        Map<String, StoreMutant> sorted = new TreeMap<>();
        mutants.forEach(mutant -> sorted.put(Sha256.ofText(seed + " " + mutant.name()), mutant));
        return List.copyOf(sorted.values());
    }

    StoreMutant named(String name) {
        return mutants.stream()
                .filter(mutant -> mutant.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new ScenarioException("there is no mutant \"" + name + "\": --list prints their names"));
    }

    String classPath(String build) {
        return directory.resolve(build) + ":" + directory.resolve(ORIGINAL) + ":" + directory.resolve("gson.jar");
    }

    Path adapter() {
        return directory.resolve("adapter.pl");
    }
}
