package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.process.Host;
import io.minos.scenarios.os.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the Compose model of one run. As in a pod of Kubernetes, each service joins the network of a sandbox, which
 * is a container that only sleeps. So a killed node keeps its address and the faults of its links.
 */
final class ProjectModel {
    static final String LABEL = "io.minos.run";
    static final String SERVICE_LABEL = "io.minos.service";
    static final String SANDBOX = "-minos-net";
    static final String JOINING = "-minos-join";
    private static final List<String> OF_SANDBOX =
            List.of("domainname", "dns", "dns_opt", "dns_search", "extra_hosts", "mac_address");
    /** Labels are among them because a reverse proxy of the user's would send real requests to the run. */
    private static final List<String> DROPPED = List.of(
            "build",
            "ports",
            "expose",
            "networks",
            "links",
            "labels",
            "label_file",
            "logging",
            "depends_on",
            "profiles",
            "scale",
            "develop",
            "env_file",
            "secrets",
            "configs",
            "hostname",
            "platform",
            "volume_driver");

    private final ComposeProgram program;
    private final ComposeStack stack;
    private final String project;
    private final Path copies;
    private final ObjectNode root = ContainerEngine.JSON.createObjectNode();
    private final Map<String, List<InlineFile>> inlineFiles = new HashMap<>();

    /** @param copies an empty directory for the private copies of files */
    ProjectModel(ComposeProgram program, String project, Path copies) {
        this.program = program;
        this.stack = program.stack();
        this.project = project;
        this.copies = copies;
    }

    /** Returns the model, in which the services still lack the ids of their images. */
    ObjectNode write() throws IOException {
        stack.model.requireFiles();
        root.put("name", project);
        ObjectNode network = labelled(
                        root.putObject("networks").putObject("default").put("name", project))
                .put("enable_ipv6", false);
        stack.model.fixedSubnet().ifPresent(ranges -> network.putObject("ipam").set("config", ranges));
        for (ComposeService service : stack.model.services().values()) {
            ObjectNode container = container(service);
            add(service.name() + SANDBOX, sandbox(service, container));
            add(service.name(), container);
            program.joining(service, container)
                    .filter(other -> !other.equals(container))
                    .ifPresent(other -> add(service.name() + JOINING, other));
        }
        return root;
    }

    private ObjectNode labelled(ObjectNode object) {
        object.withObjectProperty("labels").put(LABEL, project);
        return object;
    }

    private void add(String name, ObjectNode container) {
        root.withObjectProperty("services")
                .set(
                        name,
                        labelled(container)
                                .put("container_name", project + "-" + name)
                                .put("pull_policy", "never")
                                .put("restart", "no"));
    }

    private ObjectNode container(ComposeService service) throws IOException {
        ObjectNode container = service.definition()
                .<ObjectNode>deepCopy()
                .remove(DROPPED)
                .put("network_mode", "service:" + service.name() + SANDBOX);
        if (stack.isPodman) {
            container.put("hostname", service.hostname()); // Docker takes the sandbox's, and refuses another.
        }
        container.withObjectProperty("deploy").retain("resources");
        container.putObject("labels").put(SERVICE_LABEL, service.name());
        container.putObject("healthcheck").put("disable", true);
        ArrayNode mounts = container.putArray("volumes");
        for (IsolatedMounts.Mount mount : stack.mounts.of(service.name())) {
            mounts.add(
                    switch (mount.kind()) {
                        case UNCHANGED -> mount.declared();
                        case READ_ONLY -> mount("bind", mount.source(), mount.target(), false);
                        case COPY -> mount("bind", copy(mount.source()), mount.target(), mount.isWritable());
                        case EMPTY_VOLUME, VOLUME_IN_MEMORY -> {
                            ObjectNode volume =
                                    labelled(root.withObjectProperty("volumes").putObject(mount.source()));
                            if (mount.kind() == IsolatedMounts.Kind.VOLUME_IN_MEMORY) {
                                volume.putObject("driver_opts")
                                        .put("type", "tmpfs")
                                        .put("device", "tmpfs");
                            }
                            yield mount("volume", mount.source(), mount.target(), mount.isWritable())
                                    .set(
                                            "volume",
                                            mount.declared().has("volume")
                                                    ? mount.declared().get("volume")
                                                    : root.objectNode());
                        }
                    });
        }
        mountFiles(service, "secrets", Path.of("/run/secrets"), mounts);
        mountFiles(service, "configs", Path.of("/"), mounts);
        return container;
    }

    private void mountFiles(ComposeService service, String kind, Path directory, ArrayNode mounts) {
        for (JsonNode use : service.definition().path(kind)) {
            String name = use.path("source").asText();
            JsonNode definition = stack.model.root().path(kind).path(name);
            String file = ComposeService.text(definition.path("file"));
            String target = directory
                    .resolve(use.has("target") ? ComposeService.text(use.path("target")) : name)
                    .toString();
            if (!file.isEmpty()) {
                mounts.add(mount("bind", file, target, false));
                continue;
            }
            String content = stack.secrets
                    .content(kind, name)
                    .orElseThrow(() -> stack.model
                            .section()
                            .refusal(kind
                                    + "." + name + " needs the variable "
                                    + definition.path("environment").asText()
                                    + "; set it, for example under cluster.compose.variables"));
            if (service.definition().path("read_only").asBoolean()) {
                throw stack.model
                        .section()
                        .refusal(kind + "." + name + " cannot be copied into the read-only service "
                                + service.declared() + "; give it a file");
            } else if (!content.isEmpty()) { // Compose leaves an empty one out.
                inlineFiles
                        .computeIfAbsent(service.name(), any -> new ArrayList<>())
                        .add(new InlineFile(target, content, use));
            }
        }
    }

    /** Returns what has to be copied into the service's containers, once the model is written. */
    List<InlineFile> inlineFiles(ComposeService service) {
        return inlineFiles.getOrDefault(service.name(), List.of());
    }

    static ObjectNode mount(String type, String source, String target, boolean writable) {
        return ContainerEngine.JSON
                .createObjectNode()
                .put("type", type)
                .put("source", source.replace("$", "$$"))
                .put("target", target.replace("$", "$$"))
                .put("read_only", !writable);
    }

    private String copy(String source) throws IOException {
        Path copy = copies.resolve(Sha256.ofText(source));
        if (Files.notExists(copy)) {
            Host.HERE.run(ContainerEngine.WITHIN, "cp -RHp \"$1\" \"$2\"", source, copy.toString());
        }
        return copy.toString();
    }

    /** Moves the settings of the network from the container to its sandbox. */
    private ObjectNode sandbox(ComposeService service, ObjectNode container) {
        ObjectNode sandbox = container
                .deepCopy()
                .retain(OF_SANDBOX)
                .put("image", stack.tools)
                .put("hostname", service.hostname())
                .put("stop_signal", "SIGKILL");
        container.remove(OF_SANDBOX);
        for (Map.Entry<String, JsonNode> sysctl :
                service.definition().path("sysctls").properties()) {
            if (sysctl.getKey().startsWith("net.")) {
                sandbox.withObjectProperty("sysctls")
                        .set(
                                sysctl.getKey(),
                                container.withObjectProperty("sysctls").remove(sysctl.getKey()));
            }
        }
        sandbox.putArray("command").add("sleep").add("9999d");
        if (!NamespacePrivileges.areHeld()) { // Faults then run in the sandbox.
            sandbox.put("pid", "host").putArray("cap_add").add("NET_ADMIN");
        }
        ObjectNode network = sandbox.putObject("networks").putObject("default");
        stack.model.aliases(service).forEach(network.putArray("aliases")::add);
        service.staticAddresses().values().forEach(address -> network.put("ipv4_address", address));
        return sandbox;
    }
}
