package io.minos.scenarios.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A checkout with the real launcher and hardly anything else: its Maven writes down that it was called and makes empty jars, and
 * its Java shows its arguments in the file {@code java.log} and then does what the variable {@code JAVA_DOES} says, or
 * {@code JAVA_RECORDS} where it is to make a class-data archive.
 */
public record MadeUpCheckout(Path home) {
    private static final long SECONDS_MAX = 30;
    /** The launcher reads the version from it. */
    static final String POM = "<version>7.8</version>";

    private static final String MAVEN = """
            #!/bin/bash
            echo "$*" >>mvn.log
            mkdir -p {node/server,scenarios}/target/{lib,classes}
            touch {node/server,scenarios}/target/lib/some-$(cat version).jar node/server/target/node-7.8.jar scenarios/target/scenarios-7.8.jar
            eval "${MAVEN_DOES:-}"
            """;
    private static final String JAVA = """
            #!/bin/bash
            for word in "$@"; do
              case $word in
                -XX:DumpLoadedClassList=*) echo some/Class >"${word#*=}"; exit ;;
                -Xshare:dump) eval "${JAVA_RECORDS:-}"; last=${!#}; echo archive >"${last#*=}"; exit ;;
                -XshowSettings:properties) echo "  java.specification.version = 25"; exit ;;
              esac
            done
            printf '%s\\n' "$@" >"${0%/*}/../../java.log"
            eval "$JAVA_DOES"
            """;

    /** How the launcher ended, and what it and its Java said. */
    public record Ended(int code, String out, String err) {}

    static MadeUpCheckout in(Path home) throws IOException {
        for (String module : List.of(
                "checker/verifier",
                "node/server",
                "node/mutants",
                "scenarios",
                "scenarios/runner",
                "scenarios/junit")) {
            Files.createDirectories(home.resolve(module).resolve("src/main"));
            Files.writeString(home.resolve(module).resolve("pom.xml"), module);
            Files.writeString(home.resolve(module).resolve("src/main/Some.java"), module);
        }
        Files.writeString(home.resolve("pom.xml"), POM);
        Files.writeString(home.resolve("version"), "1");
        for (String file : List.of(
                "scenarios/launcher/build.sh",
                "scenarios/launcher/package.sh",
                "scenarios/launcher/test.sh",
                "scenarios/launcher/test-programs.sh")) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.copy(Path.of("..", file), home.resolve(file));
        }
        return programs(home);
    }

    /** What {@code ./minos package} makes of a checkout, with empty jars. */
    static MadeUpCheckout packaged(Path home) throws IOException {
        Path lib = Files.createDirectories(home.resolve("lib"));
        Files.writeString(lib.resolve("version"), "7.8 0123abcd 4567ef\n");
        Files.writeString(lib.resolve("node.classes"), "some/Class\n");
        Files.writeString(lib.resolve("node.classpath"), "node-7.8.jar\nsome-1.jar\n");
        Files.writeString(lib.resolve("scenarios.classpath"), "scenarios-7.8.jar\nsome-1.jar\nother-2.jar\n");
        for (String jar :
                List.of("node-7.8.jar", "scenarios-7.8.jar", "some-1.jar", "other-2.jar", "byte-buddy-agent-3.jar")) {
            Files.createFile(lib.resolve(jar));
        }
        return programs(home);
    }

    private static MadeUpCheckout programs(Path home) throws IOException {
        Files.copy(Path.of("..", "minos"), home.resolve("minos"));
        for (var program : Map.of("bin/mvn", MAVEN, "jdk/bin/java", JAVA, "jdk/bin/javac", JAVA)
                .entrySet()) {
            Files.createDirectories(home.resolve(program.getKey()).getParent());
            Files.writeString(home.resolve(program.getKey()), program.getValue())
                    .toFile()
                    .setExecutable(true);
        }
        return new MadeUpCheckout(home);
    }

    /** What Maven was called with, each time. */
    List<String> builds() throws IOException {
        return Files.exists(home.resolve("mvn.log")) ? Files.readAllLines(home.resolve("mvn.log")) : List.of();
    }

    /** What Java was called with, last. */
    List<String> javaWords() throws IOException {
        return Files.readAllLines(home.resolve("java.log"));
    }

    /** @param javaDoes in bash */
    ProcessBuilder launcher(String javaDoes, String... arguments) {
        // where tests run in the background of a script, Ctrl-C is switched off, and would stay so
        List<String> words = new ArrayList<>(
                List.of("env", "--default-signal", home.resolve("minos").toString()));
        words.addAll(List.of(arguments));
        var builder = new ProcessBuilder(words).directory(home.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("MINOS_"));
        builder.environment().put("LC_ALL", "C.UTF-8");
        builder.environment().put("CI", "true"); // nothing goes on in the background
        builder.environment().put("JAVA_DOES", javaDoes);
        builder.environment().put("JAVA_HOME", home.resolve("jdk").toString());
        builder.environment().merge("PATH", home.resolve("bin") + ":", (path, ours) -> ours + path);
        return builder;
    }

    Ended run(String javaDoes, String... arguments) throws IOException, InterruptedException {
        return end(launcher(javaDoes, arguments).start());
    }

    /** For little output: it is read when the process is over. */
    public static Ended end(Process process) throws IOException, InterruptedException {
        try {
            if (!process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
                throw new IllegalStateException("the launcher does not end");
            }
            return new Ended(process.exitValue(), text(process.getInputStream()), text(process.getErrorStream()));
        } finally {
            process.destroyForcibly();
        }
    }

    private static String text(InputStream from) throws IOException {
        return new String(from.readAllBytes(), StandardCharsets.UTF_8);
    }
}
