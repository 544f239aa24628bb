package io.minos.scenarios.container.internal;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.scenarios.scenario.Passwords;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Knows the secrets that a Compose file gives to its containers, and masks them in what those print. */
final class ComposeSecrets {
    private static final Pattern SECRET_NAME = Pattern.compile(
            "(?i)(?!.*_(FILE|PATH|DIR|METHOD|INITIAL_CLUSTER_TOKEN)$)"
            + ".*(PASS|PWD|SECRET|TOKEN|CREDENTIAL|COOKIE|DSN|SALT|LICENSE|(KEYS?|AUTH)(_|$)).*");
    /** To mask these would protect nothing, and could hide a crash from the checks of logs. */
    private static final Pattern TRIVIAL = Pattern.compile("(?i).{0,3}|true|false|none|\\d{4,5}"
            + "|debug|info|warn(ing)?|error|fatal|panic");
    private static final Pattern IN_URL = Pattern.compile("://[^\\s:/@]*+:([^\\s\"]+)@");
    /** What ends a password in a list of URLs, in a query or in a connection string. */
    private static final Pattern SEPARATOR = Pattern.compile("[&;]|,(?=[\\w+]+://)");
    private static final int FILE_BYTES_MAX = 1 << 16;

    private final Map<String, String> environment = new HashMap<>(System.getenv());
    private final JsonNode root;
    private final JsonNode included;
    private final List<String> values;

    ComposeSecrets(ContainerEngine engine, ComposeModel model) throws IOException {
        environment.putAll(model.section().variables());
        if (Files.exists(model.section().files().get(0).resolveSibling(".env"))) {
            EnvFile.beside(engine, model.section()).forEach(environment::putIfAbsent);
        }
        root = model.root();
        included = root.path("secrets").findValuesAsText("environment").stream().allMatch(environment::containsKey)
                ? ContainerEngine.JSON.missingNode() : uninterpolated(engine, model).path("secrets");
        List<String> found = new ArrayList<>();
        environment.forEach((name, value) -> {
            if (SECRET_NAME.matcher(name).matches() && !name.matches("(OLD)?PWD")) {
                found.add(value);
            }
        });
        for (ComposeService service : model.services().values()) {
            service.definition().path("environment").properties().stream()
                    .filter(variable -> SECRET_NAME.matcher(variable.getKey()).matches())
                    .forEach(variable -> found.add(ComposeService.text(variable.getValue())));
        }
        IN_URL.matcher(model.root().toString().replace("$$", "$")).results().forEach(url -> found.add(url.group(1)));
        texts(model.root()).flatMap(text -> Stream.concat(Stream.of(text), SEPARATOR.splitAsStream(text)))
                .flatMap(Passwords::in).forEach(found::add);
        for (Map.Entry<String, JsonNode> secret : root.path("secrets").properties()) {
            var file = new File(ComposeService.text(secret.getValue().path("file")));
            found.add(file.isFile() && file.canRead() && file.length() < FILE_BYTES_MAX
                    ? new String(Files.readAllBytes(file.toPath()), StandardCharsets.UTF_8)
                    : content("secrets", secret.getKey()).orElse(""));
        }
        values = found.stream().flatMap(String::lines).map(String::strip).distinct()
                .filter(TRIVIAL.asMatchPredicate().negate())
                .sorted(Comparator.comparingInt(String::length).reversed()).toList();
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
                ComposeService.elements(node).flatMap(ComposeSecrets::texts))
                .map(text -> text.replace("-initial-cluster-token", "")); // It is a name, which is often "etcd".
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
        return Optional.ofNullable(environment.getOrDefault(definition.path("environment").asText(),
                kind.equals("secrets") ? included.path(name).path("x-#value").textValue() : null));
    }

    String masked(String text) {
        String masked = text;
        for (String value : values) {
            masked = masked.replace(value, "***");
        }
        return masked;
    }
}
