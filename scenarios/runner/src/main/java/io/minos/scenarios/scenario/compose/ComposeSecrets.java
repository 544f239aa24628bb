package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.format.output.Secrets;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Knows the secrets that a Compose file gives to its containers, and has them masked. */
final class ComposeSecrets {
    private static final int FILE_BYTES_MAX = 1 << 16;

    private final Map<String, String> environment = new HashMap<>(System.getenv());
    private final JsonNode root;
    private final JsonNode included;

    ComposeSecrets(ContainerEngine engine, ComposeModel model) throws IOException {
        environment.putAll(model.section().variables());
        if (Files.exists(model.section().files().get(0).resolveSibling(".env"))) {
            EnvFile.beside(engine, model.section()).forEach(environment::putIfAbsent);
        }
        root = model.root();
        included = root.path("secrets").findValuesAsText("environment").stream().allMatch(environment::containsKey)
                ? ContainerEngine.JSON.missingNode()
                : uninterpolated(engine, model).path("secrets");
        new TreeMap<>(environment).forEach(Secrets::learnVariable);
        for (ComposeService service : model.services().values()) {
            service.definition()
                    .path("environment")
                    .properties()
                    .forEach(variable ->
                            Secrets.learnVariable(variable.getKey(), ComposeService.text(variable.getValue())));
        }
        texts(root).forEach(Secrets::learn);
        for (Map.Entry<String, JsonNode> secret : root.path("secrets").properties()) {
            var file = new File(ComposeService.text(secret.getValue().path("file")));
            Secrets.add(
                    secret.getKey(),
                    (file.isFile() && file.canRead() && file.length() < FILE_BYTES_MAX
                                    ? new String(Files.readAllBytes(file.toPath()), StandardCharsets.UTF_8)
                                    : content("secrets", secret.getKey()).orElse(""))
                            .strip());
        }
    }

    /** Only this form of the model has the values that an included project takes from its own {@code .env}. */
    private static JsonNode uninterpolated(ContainerEngine engine, ComposeModel model) throws IOException {
        try {
            return ContainerEngine.JSON.readTree(
                    ComposeModel.config(engine, model.section(), "--no-interpolate", "--format=json"));
        } catch (ScenarioException needsVariables) {
            return ContainerEngine.JSON.missingNode(); // A service that needs such a secret is refused.
        }
    }

    /** The words of a list are joined, because a password follows its flag. */
    private static Stream<String> texts(JsonNode node) {
        return Stream.concat(
                Stream.of(node.isArray() ? String.join(" ", ComposeService.texts(node)) : ComposeService.text(node)),
                ComposeService.elements(node).flatMap(ComposeSecrets::texts));
    }

    /**
     * Returns the content of a secret or a config that has no file; empty if its variable is not set.
     *
     * @param kind {@code secrets} or {@code configs}
     */
    Optional<String> content(String kind, String name) {
        JsonNode definition = root.path(kind).path(name);
        if (!definition.has("environment")) {
            return Optional.of(ComposeService.text(definition.path("content")));
        }
        return Optional.ofNullable(environment.getOrDefault(
                definition.path("environment").asText(),
                kind.equals("secrets") ? included.path(name).path("x-#value").textValue() : null));
    }
}
