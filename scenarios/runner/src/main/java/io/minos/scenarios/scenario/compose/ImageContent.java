package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.scenarios.os.Sha256;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Identifies the code in a container by its content. */
final class ImageContent {
    /** These fields of an image's configuration decide what runs. Labels name the builder and the project. */
    private static final List<String> SETTINGS =
            List.of("Entrypoint", "Cmd", "Env", "User", "WorkingDir", "Volumes", "StopSignal");

    private static final String CODE = "**.{py,js,mjs,cjs,ts,rb,pl,pm,php,lua,sh,class,jar,so}";

    private ImageContent() {}

    /**
     * Returns the digest of an image's layers and settings. With Docker's containerd image store, the id also covers
     * an attestation with the time of the build, and so changes with each build (docker/compose 13636 and 14111).
     *
     * @param image as the engine's {@code inspect} prints it
     */
    static String sha256(JsonNode image) {
        if (image.at("/RootFS/Layers").isEmpty()) {
            return image.path("Id").asText().replace("sha256:", "");
        }
        Map<String, String> content = new TreeMap<>(Map.of(
                "layers",
                image.at("/RootFS/Layers").toString(),
                "platform",
                image.path("Os").asText() + "/" + image.path("Architecture").asText()));
        for (String setting : SETTINGS) {
            JsonNode value = image.path("Config").path(setting);
            // Engines print an unset field as null, as empty, or not at all.
            if (!value.isEmpty() || (value.isTextual() && !value.asText().isEmpty())) {
                content.put(setting, value.toString());
            }
        }
        return Sha256.ofText(content.toString());
    }

    /** Returns the digest of the programs, scripts and classes in the source of a bind mount, if it has any. */
    static Optional<String> ofMounted(Path source) {
        if (Files.isDirectory(source)) {
            return Sha256.filesIn(source, CODE)
                    .filter(files -> !files.isEmpty())
                    .flatMap(files -> Sha256.ofDirectory(source, CODE));
        }
        boolean isCode = Files.isExecutable(source)
                || source.getFileSystem().getPathMatcher("glob:" + CODE).matches(source);
        return isCode && Files.isRegularFile(source) ? Sha256.of(source) : Optional.empty();
    }
}
