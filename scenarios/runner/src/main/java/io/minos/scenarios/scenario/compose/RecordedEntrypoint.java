package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.nemesis.process.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Starts a container's command under the disk recorder. The starter is a Perl script and an image needs no tool, so
 * this machine's Perl is mounted into the container, with its libraries and their loader.
 */
final class RecordedEntrypoint {
    static final Path DIRECTORY = Path.of("/.minos");
    /** Prints the paths of the loader, of Perl and of its libraries, in this order. */
    private static final String FIND_PERL = "perl=$(perl -e 'print $^X') && files=$(ldd \"$perl\") &&"
            + " echo \"$files\" | awk '$1 ~ /^\\// {print $1}' && echo \"$perl\" &&"
            + " echo \"$files\" | awk '$1 !~ /^\\// && $3 ~ /^\\// {print $3}'";

    private final List<Path> perl;

    RecordedEntrypoint() throws IOException {
        perl = Host.HERE.run(FIND_PERL).lines().map(Path::of).toList();
    }

    void apply(ObjectNode container, JsonNode image, Path starter) throws IOException {
        List<String> command = commandOf(container, image);
        command.forEach(container.putArray("command")::add);
        container
                .putArray("entrypoint")
                .add(inside(perl.get(0)))
                .add("--library-path")
                .add(DIRECTORY.toString())
                .add(inside(perl.get(1)))
                .add(inside(starter));
        container.withObjectProperty("environment").put("PERL_BADLANG", "0");
        for (Path file : Stream.concat(perl.stream(), Stream.of(starter)).toList()) {
            container
                    .withArrayProperty("volumes")
                    .add(ProjectModel.mount("bind", file.toRealPath().toString(), inside(file), false));
        }
    }

    private static String inside(Path file) {
        return DIRECTORY.resolve(file.getFileName()).toString();
    }

    /** Returns the words that the engine would execute. A service with an entrypoint ignores its image's command. */
    static List<String> commandOf(JsonNode container, JsonNode image) {
        boolean hasEntrypoint = container.hasNonNull("entrypoint");
        Function<String, Stream<String>> own =
                field -> ComposeService.elements(container.path(field)).map(JsonNode::asText);
        Function<String, Stream<String>> inherited =
                field -> ComposeService.elements(image.path("Config").path(field))
                        .map(word -> word.asText().replace("$", "$$"));
        return Stream.concat(
                        hasEntrypoint ? own.apply("entrypoint") : inherited.apply("Entrypoint"),
                        hasEntrypoint || !container.path("command").isEmpty()
                                ? own.apply("command")
                                : inherited.apply("Cmd"))
                .dropWhile(String::isEmpty)
                .toList();
    }
}
