package io.minos.scenarios.container.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The engine that pulls, builds and keeps images. It is the one that runs them, except in the image of Minos, whose
 * own engine starts empty. There the user's engine has the local builds, and is a cache that outlasts the container.
 */
record ImageSource(ContainerEngine engine, ContainerEngine runner) {
    private static final String VARIABLE = "MINOS_IMAGES_FROM";
    private static final Duration COPY_WITHIN = Duration.ofMinutes(30);
    private static final Pattern LOADED = Pattern.compile("(?m)^Loaded image(?: ID)?: (\\S+)");

    static ImageSource of(ContainerEngine runner) {
        String host = System.getenv().getOrDefault(VARIABLE, "");
        return new ImageSource(host.isEmpty() ? runner : new ContainerEngine(List.of("docker", "--host", host),
                List.of("docker", "--host", host, "compose")), runner);
    }

    /** Returns what to do if the image of Minos has looked for the user's engine in vain, and else nothing. */
    static String advice() {
        return "".equals(System.getenv(VARIABLE))
                ? ", and let Minos reach your engine with -v /var/run/docker.sock:/var/run/docker.sock" : "";
    }

    /** Returns what the runner knows of an image that this engine has, after copying it there if necessary. */
    JsonNode forRunner(JsonNode image) throws IOException {
        if (engine.equals(runner)) {
            return image;
        }
        // Engines with different image stores give one image different ids.
        String said = ContainerEngine.complete("the copy of an image", ContainerEngine.joined(List.of("bash", "-o",
                "pipefail", "-c", "\"$@\" | docker load --quiet", "minos"),
                engine.words("save", image.path("Id").asText()).toArray(String[]::new)), Map.of(), "", COPY_WITHIN);
        Matcher loaded = LOADED.matcher(said);
        if (!loaded.find()) {
            throw new IOException("docker load named no image: " + said);
        }
        return runner.inspect("image", loaded.group(1));
    }
}
