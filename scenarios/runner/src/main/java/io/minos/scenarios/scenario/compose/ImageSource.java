package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The engine that pulls, builds and keeps images. It is the one that runs them, except in the image of Minos, whose
 * own engine starts empty. There the user's engine has the local builds, and is a cache that outlasts the container.
 */
record ImageSource(ContainerEngine engine, ContainerEngine runner) {
    private static final String VARIABLE = "MINOS_IMAGES_FROM";
    private static final String UNIX = "unix://";
    private static final Duration COPY_WITHIN = Duration.ofMinutes(30);
    private static final Pattern LOADED = Pattern.compile("(?m)^Loaded image(?: ID)?: (\\S+)");

    static ImageSource of(ContainerEngine runner) {
        String host = System.getenv().getOrDefault(VARIABLE, "");
        return new ImageSource(
                host.isEmpty()
                        ? runner
                        : new ContainerEngine(
                                List.of("docker", "--host", host), List.of("docker", "--host", host, "compose")),
                runner);
    }

    /** Returns what to do if the image of Minos has looked for the user's engine in vain, and else nothing. */
    static String advice() {
        return "".equals(System.getenv(VARIABLE))
                ? ", and let Minos reach your engine with -v /var/run/docker.sock:/var/run/docker.sock"
                : "";
    }

    /** Returns what the runner knows of an image that this engine has, after copying it there if necessary. */
    JsonNode forRunner(JsonNode image) throws IOException {
        if (engine.equals(runner)) {
            return image;
        }
        Optional<List<String>> onePlatform = savePlatform(image);
        if (onePlatform.isPresent()) {
            try {
                return load(onePlatform.get());
            } catch (IOException e) {
                // The whole image may still be saved. If not, Docker's client reports the engine's reason.
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
        return load(engine.words("save", image.path("Id").asText()));
    }

    /**
     * Returns the equivalent of {@code docker save --platform}, which Debian 13's client lacks. The containerd image
     * store of Docker Desktop needs it, because it lists an image's other platforms without having their layers.
     * Engines before Docker 28 ignore the parameter.
     */
    private Optional<List<String>> savePlatform(JsonNode image) {
        Optional<String> socket =
                engine.command().stream().filter(word -> word.startsWith(UNIX)).findFirst();
        if (socket.isEmpty() || image.path("Architecture").asText().isEmpty()) {
            return Optional.empty();
        }
        ObjectNode platform = ContainerEngine.JSON
                .createObjectNode()
                .put("os", image.path("Os").asText())
                .put("architecture", image.path("Architecture").asText());
        if (!image.path("Variant").asText("").isEmpty()) {
            platform.set("variant", image.get("Variant"));
        }
        return Optional.of(List.of(
                "curl",
                "--silent",
                "--fail",
                "--noproxy",
                "*",
                "--unix-socket",
                socket.get().substring(UNIX.length()),
                "--get",
                "--data-urlencode",
                "platform=" + platform,
                "http://localhost/images/" + image.path("Id").asText() + "/get"));
    }

    /** Loads the archive that a command prints. Engines with different image stores give one image different ids. */
    private JsonNode load(List<String> save) throws IOException {
        String pipe = "\"${@:2:$1}\" | \"${@:$1+2}\" load --quiet";
        List<String> words = Stream.of(
                        List.of("bash", "-o", "pipefail", "-c", pipe, "minos", "" + save.size()),
                        save,
                        runner.command())
                .flatMap(List::stream)
                .toList();
        String said = ContainerEngine.client("the copy of an image", words)
                .within(COPY_WITHIN)
                .output();
        Matcher loaded = LOADED.matcher(said);
        if (!loaded.find()) {
            throw new IOException("docker load named no image: " + said);
        }
        return runner.inspect("image", loaded.group(1));
    }
}
