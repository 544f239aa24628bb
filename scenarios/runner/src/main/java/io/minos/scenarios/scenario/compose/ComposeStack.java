package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ShellScripts;
import io.minos.scenarios.os.Sha256;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * A Compose file with its images, which are pulled or built once for all runs of this process. Runs name the images
 * by their ids, so a tag that moves during a hunt changes nothing.
 */
final class ComposeStack {
    private static final Duration IMAGES_WITHIN = Duration.ofMinutes(30);
    private static final Pattern IMAGE_NAME = Pattern.compile("\\w[\\w.:/@-]{0,511}");
    private static final Map<List<Object>, ComposeStack> PREPARED = new HashMap<>();
    private static final String MAKE_TOOLS = ShellScripts.read(ComposeStack.class, "make-tools-image.sh");

    final ContainerEngine engine;
    final ComposeModel model;
    final boolean isPodman;
    final ComposeSecrets secrets;
    final IsolatedMounts mounts;
    /** The image with this machine's shell and packet filter. */
    final String tools;

    private final Map<String, JsonNode> images = new HashMap<>();
    private final Set<String> builtNames = new HashSet<>();
    /** The stacks in which the nodes have another image, by its name. */
    private final Map<String, ComposeStack> upgraded = new HashMap<>();

    private final Map<List<String>, String> outputs = new ConcurrentHashMap<>();

    static synchronized ComposeStack of(ComposeSection section) throws IOException {
        List<Object> key = List.of(section, Sha256.ofFiles(section.files()));
        if (!PREPARED.containsKey(key)) {
            PREPARED.put(key, new ComposeStack(section));
        }
        return PREPARED.get(key);
    }

    private ComposeStack(ComposeSection section) throws IOException {
        engine = ContainerEngine.find();
        model = ComposeModel.resolve(engine, section);
        model.requireIsolation();
        secrets = new ComposeSecrets(engine, model);
        NamespacePrivileges.missingTool("nft:nftables", "ip:iproute2", "ldd:libc-bin")
                .ifPresent(missing -> {
                    throw section.refusal("a cluster in containers " + missing);
                });
        try {
            isPodman = engine.run("version").contains("Podman");
        } catch (IOException e) {
            throw new IOException(e.getMessage() + "; start Docker or Podman's socket, or set DOCKER_HOST", e);
        }
        try {
            fetchImages();
        } catch (IOException e) {
            throw section.refusal(String.valueOf(e.getMessage()));
        }
        mounts = new IsolatedMounts(
                model,
                service -> image(service).at("/Config/Volumes").properties().stream()
                        .map(Map.Entry::getKey)
                        .toList());
        tools = Host.HERE.run(
                ContainerEngine.WITHIN, MAKE_TOOLS, engine.command().toArray(String[]::new));
    }

    /** An upgrade keeps the volumes, so the mounts stay those of the first image. */
    private ComposeStack(ComposeStack first, String image) throws IOException {
        engine = first.engine;
        model = first.model.withImage(image);
        isPodman = first.isPodman;
        secrets = first.secrets;
        mounts = first.mounts;
        tools = first.tools;
        images.putAll(first.images);
        builtNames.addAll(first.builtNames);
        if (!images.containsKey(image)) {
            ImageSource source = ImageSource.of(engine);
            images.put(image, source.forRunner(pulled(source.engine(), firstNode())));
        }
    }

    /** Returns the stack in which the nodes have another image. */
    synchronized ComposeStack withImage(String image) throws IOException {
        if (!IMAGE_NAME.matcher(image).matches()) {
            throw new IOException("that is not the name of an image; write it as in image:NAME:TAG");
        } else if (!upgraded.containsKey(image)) {
            upgraded.put(image, new ComposeStack(this, image));
        }
        return upgraded.get(image);
    }

    ComposeService firstNode() {
        return model.services().get(model.section().nodes().get(0));
    }

    private void fetchImages() throws IOException {
        ImageSource source = ImageSource.of(engine);
        Map<String, String> built = build(source.engine());
        builtNames.addAll(built.keySet());
        for (ComposeService service : model.services().values()) {
            String name = imageName(service);
            if (!images.containsKey(name)) {
                images.put(
                        name,
                        source.forRunner(
                                built.containsKey(name)
                                        ? source.engine().inspect("image", built.get(name))
                                        : pulled(source.engine(), service)));
            }
        }
    }

    /** Builds under tags of Minos's own, because the user's stack would take a new image at its next start. */
    private Map<String, String> build(ContainerEngine source) throws IOException {
        String project = "minos-build-"
                + Sha256.ofText(model.section().files() + " "
                                + new TreeMap<>(model.section().variables()))
                        .substring(0, 8);
        ObjectNode builds = ContainerEngine.JSON.createObjectNode().put("name", project);
        Map<String, String> tags = new HashMap<>();
        for (ComposeService service : model.services().values()) {
            String tag = project + "-" + service.declared().toLowerCase(Locale.ROOT);
            if (service.definition().has("build") && tags.putIfAbsent(imageName(service), tag) == null) {
                ObjectNode copy = service.definition().deepCopy();
                copy.retain("build", "platform")
                        .put("image", tag)
                        .withObjectProperty("build")
                        .remove(List.of("tags", "cache_to"));
                builds.withObjectProperty("services").set(service.declared(), copy);
            }
        }
        if (!tags.isEmpty()) {
            Optional.ofNullable(model.root().get("secrets")).ifPresent(all -> builds.set("secrets", all));
            source.apply(builds, IMAGES_WITHIN, "build");
        }
        return tags;
    }

    private JsonNode pulled(ContainerEngine source, ComposeService service) throws IOException {
        try {
            return source.inspect("image", imageName(service));
        } catch (IOException missing) {
            ObjectNode pull = ContainerEngine.JSON.createObjectNode().put("name", "minos-pull");
            pull.withObjectProperty("services")
                    .set(
                            service.declared(),
                            service.definition().<ObjectNode>deepCopy().retain("image", "platform", "pull_policy"));
            try {
                source.apply(pull, IMAGES_WITHIN, "pull");
                return source.inspect("image", imageName(service));
            } catch (IOException e) {
                throw new IOException(
                        "pull or build the image " + imageName(service) + ImageSource.advice() + "; " + e.getMessage(),
                        e);
            }
        }
    }

    String imageName(ComposeService service) {
        return service.definition()
                .path("image")
                .asText(model.root().path("name").asText() + "-" + service.declared());
    }

    JsonNode image(ComposeService service) {
        return images.get(imageName(service));
    }

    String imageId(ComposeService service) {
        return image(service).path("Id").asText().replace("sha256:", "");
    }

    /** Returns the id of an image that was pulled, and the digest of the content of one that was built. */
    String imageSha256(ComposeService service) {
        return builtNames.contains(imageName(service)) ? ImageContent.sha256(image(service)) : imageId(service);
    }

    /** Returns what a program of the service's image prints for {@code --version}; empty if it has no such program. */
    String askVersion(ComposeService service, String program) {
        return outputs.computeIfAbsent(
                engine.words("run", "--rm", "--network=none", "--entrypoint=" + program, imageId(service), "--version"),
                words -> Optional.of(Exec.ask(words, Duration.ofSeconds(60)))
                        .filter(Exec.Result::succeeded)
                        .map(Exec.Result::text)
                        .orElse(""));
    }
}
