package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads a project's {@code .env} with Compose's own parser. */
final class EnvFile {
    private EnvFile() {}

    /** The file is given to a service, because Debian 13's Compose has no {@code config --environment}. */
    static Map<String, String> beside(ContainerEngine engine, ComposeSection section) throws IOException {
        ObjectNode model = ContainerEngine.JSON.createObjectNode();
        model.putObject("services")
                .putObject("reader")
                .put("image", "none")
                .put(
                        "env_file",
                        section.files().get(0).resolveSibling(".env").toString().replace("$", "$$"));
        String resolved = ContainerEngine.client(
                        "compose config",
                        ContainerEngine.joined(
                                engine.compose(),
                                "--env-file=/dev/null",
                                "--project-name=minos",
                                "--file=-",
                                "config",
                                "--format=json"))
                .with(section.variables())
                .reading(model.toString())
                .output();
        return ContainerEngine.JSON.readTree(resolved).at("/services/reader/environment").properties().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, variable -> ComposeService.text(variable.getValue())));
    }
}
