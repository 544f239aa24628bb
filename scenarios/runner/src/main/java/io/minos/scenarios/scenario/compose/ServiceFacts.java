package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the Compose file, the mounted settings, the image and a trial start say about one service. */
final class ServiceFacts {
    private static final int FILE_BYTES_MAX = 1 << 16;
    private static final int FILES_MAX = 30;
    private static final Pattern SETTINGS_FILE =
            Pattern.compile(".*\\.(conf|cfg|cnf|ini|toml|xml|properties|ya?ml|json|hcl|sh|js)");
    private static final Pattern FLAG = Pattern.compile("(?<!\\S)-(?:-|[DE])?([A-Za-z][\\w.-]*)(?:=| +)(?!-)(\\S+)");
    private static final Pattern LINE = Pattern.compile("(?m)^[ \\t]*\"?([A-Za-z][\\w.-]*)\"?[ \\t]*[ =:][ \\t]*(.+)$");
    /** A database and its user often have the name of their application. */
    private static final Pattern NO_ADDRESS =
            Pattern.compile("(.*_)?(db|database|user(name)?|pass(word)?|(?<!host_)name|scope|token|role|mode|id)");
    /** These words come before the program that a statement runs. */
    private static final Pattern PREFIX =
            Pattern.compile("(ba|a|da)?sh|exec|env|then|do|else|tini|dumb-init|docker-entrypoint\\.sh|-.*|\\w+=.*|");

    /** @param name in lower case, with underscores between its words */
    record Setting(String name, String value) {
        static Setting of(String name, String value) {
            return new Setting(
                    name.replaceAll("([a-z])([A-Z])", "$1_$2")
                            .toLowerCase(Locale.ROOT)
                            .replaceAll("[.-]", "_"),
                    value.replaceAll("[\"']", "").strip());
        }
    }

    final ComposeService service;
    final Optional<TrialStart.Seen> seen;
    final List<Setting> settings = new ArrayList<>();
    final Optional<KnownProgram> known;
    private final JsonNode image;
    private final Pattern address;
    private final String command;
    /** All texts in which it could name another service. */
    private final StringBuilder texts = new StringBuilder();

    /** @param inspected what the engine says about the image, or a missing node */
    ServiceFacts(ComposeModel model, ComposeService service, JsonNode inspected, Optional<TrialStart.Seen> seen) {
        this.service = service;
        this.seen = seen;
        JsonNode definition = service.definition();
        JsonNode recipe = dockerfile(definition.path("build"));
        image = inspected.isMissingNode() ? recipe : inspected.path("Config");
        address = Pattern.compile(Stream.concat(
                        model.aliases(service).stream(), service.staticAddresses().values().stream())
                .map(Pattern::quote)
                .collect(Collectors.joining(
                        "|", "(?<![\\w.-])(?<!(?<!/)/)(?:", ")(?![\\w-]|\\.\\w|://)(?::(\\d{2,5})(?!\\.?\\d))?")));
        List<List<File>> mounted = mountedFiles(model);
        command = withScripts(Stream.of("entrypoint", "command").map(definition::path), mounted);
        for (Map.Entry<String, JsonNode> variable :
                definition.path("environment").properties()) {
            Setting setting = Setting.of(variable.getKey(), ComposeService.text(variable.getValue()));
            settings.add(setting);
            if (!NO_ADDRESS.matcher(setting.name).matches() || setting.value.contains(":")) {
                texts.append(setting.value).append('\n');
            }
        }
        addSettings(FLAG, command);
        texts.append(command).append('\n').append(healthCheck()).append('\n');
        mounted.forEach(files ->
                files.forEach(file -> addFile(content(file), files.size() == 1 || command.contains(file.getName()))));
        for (JsonNode use : definition.path("configs")) {
            JsonNode config =
                    model.root().path("configs").path(use.path("source").asText());
            addFile(
                    config.has("file")
                            ? content(new File(config.path("file").asText()))
                            : ComposeService.text(config.path("content")),
                    true);
        }
        String started = !command.isBlank()
                ? command
                : withScripts(Stream.of("Entrypoint", "Cmd").map(image::path), mounted);
        known = KnownProgram.withSign(sign -> !isProgram(sign) && shows(sign, started))
                .or(() -> KnownProgram.withSign(sign -> shows(sign, command)))
                .or(() -> KnownProgram.withImage(definition.path("image").asText("")))
                .or(() -> KnownProgram.withImage(recipe.path("From").asText("")))
                .or(() -> KnownProgram.withSign(sign -> shows(sign, started)))
                // Most images have the name of their server.
                .or(() -> statements(started).stream()
                        .flatMap(words -> KnownProgram.withImage(words.get(0)).stream())
                        .filter(row -> row.signs().isEmpty())
                        .findFirst());
    }

    /** Returns what a Dockerfile says of its image, in the engine's words. */
    private static JsonNode dockerfile(JsonNode build) {
        ObjectNode config = ContainerEngine.JSON.createObjectNode();
        String name = build.path("dockerfile").asText("Dockerfile");
        String text = build.has("dockerfile_inline")
                ? ComposeService.text(build.path("dockerfile_inline"))
                : !build.has("context")
                        ? ""
                        : content(
                                new File(name).isAbsolute()
                                        ? new File(name)
                                        : new File(build.path("context").asText(), name));
        for (String line : text.replace("\\\n", " ").lines().toList()) {
            List<String> words = Stream.of(line.strip().split("[\\s\\[\\]\",]+", -1))
                    .filter(word -> !word.isEmpty() && !word.startsWith("--platform"))
                    .toList();
            List<String> rest = words.stream().skip(1).toList();
            switch (rest.isEmpty() ? "" : words.get(0).toUpperCase(Locale.ROOT)) {
                case "FROM" -> config.removeAll().put("From", rest.get(0));
                case "EXPOSE" -> rest.forEach(config.withObjectProperty("ExposedPorts")::putObject);
                case "CMD" -> rest.forEach(config.putArray("Cmd")::add);
                case "ENTRYPOINT" -> rest.forEach(config.putArray("Entrypoint")::add);
                default -> {}
            }
        }
        return config;
    }

    /** Returns the files of each bind mount that may hold settings. */
    private List<List<File>> mountedFiles(ComposeModel model) {
        return service.bindMounts()
                .map(mount -> new File(ComposeService.text(mount.path("source"))))
                // A directory with the Compose file is the whole project, and names every service.
                .filter(source -> !model.section().files().get(0).normalize().startsWith(source.toPath()))
                .map(source -> source.isFile()
                        ? List.of(source)
                        : Stream.ofNullable(source.listFiles())
                                .flatMap(Arrays::stream)
                                .filter(file ->
                                        SETTINGS_FILE.matcher(file.getName()).matches())
                                .sorted()
                                .limit(FILES_MAX)
                                .toList())
                .toList();
    }

    /** Returns the words of a command, followed by the mounted scripts that it runs. */
    private static String withScripts(Stream<JsonNode> lists, List<List<File>> mounted) {
        String words =
                lists.flatMap(list -> ComposeService.texts(list).stream()).collect(Collectors.joining(" "));
        return words
                + mounted.stream()
                        .flatMap(List::stream)
                        .filter(file -> file.getName().endsWith(".sh")
                                && Pattern.compile("(?<![\\w.-])" + Pattern.quote(file.getName()))
                                        .matcher(words)
                                        .find())
                        .map(file -> "\n" + uncommented(content(file)))
                        .collect(Collectors.joining());
    }

    private static String uncommented(String text) {
        return text.replaceAll("(?m)^[ \\t]*#.*", "");
    }

    /** @param isOwn whether it surely has this service's settings, and not those of a peer */
    private void addFile(String content, boolean isOwn) {
        String active = uncommented(content);
        texts.append(active).append('\n');
        if (isOwn) {
            addSettings(LINE, active);
        }
    }

    private void addSettings(Pattern form, String text) {
        form.matcher(text).results().forEach(found -> settings.add(Setting.of(found.group(1), found.group(2))));
    }

    private static String content(File file) {
        try {
            return file.isFile() && file.length() < FILE_BYTES_MAX
                    ? new String(Files.readAllBytes(file.toPath()), StandardCharsets.UTF_8)
                    : "";
        } catch (IOException unreadable) {
            return "";
        }
    }

    private static boolean isProgram(String sign) {
        return !sign.matches("--.*|:.*|.*=.*");
    }

    private boolean shows(String sign, String words) {
        if (isProgram(sign)) {
            return statements(words).stream()
                    .anyMatch(statement -> statement.get(0).equals(sign));
        } else if (sign.startsWith("--")) {
            return Pattern.compile("(?<!\\S)" + sign + "(?![\\w-]| no)")
                    .matcher(words)
                    .find();
        } else if (sign.startsWith(":")) {
            return ports().contains(Integer.valueOf(sign.substring(1)))
                    && service.ports().stream()
                            .allMatch(port -> KnownProgram.withClientPort(port).isEmpty());
        }
        Setting wanted = Setting.of(sign.replaceFirst("=.*", ""), sign.replaceFirst(".*=", ""));
        return settings.stream()
                .anyMatch(one ->
                        one.name.endsWith(wanted.name) && (wanted.value.equals("*") || one.value.equals(wanted.value)));
    }

    /** Returns the statements of a script, each from the file name of its program on. */
    private static List<List<String>> statements(String script) {
        return Stream.of(script.replace("\\\n", " ")
                        .replaceAll("\\b(gosu|su-exec) \\S+", "")
                        .split("[;&|\\n]", -1))
                .map(statement -> Stream.of(statement.strip().split("[\\s\"']+", -1))
                        .map(word -> word.matches("[\\w./-]+") ? word.replaceFirst(".*/", "") : word)
                        .dropWhile(PREFIX.asMatchPredicate())
                        .toList())
                .filter(words -> !words.isEmpty())
                .toList();
    }

    /** Returns the program and subcommand that the file gives it; empty if it runs its image's server. */
    String program() {
        List<List<String>> statements = statements(command);
        if (command.strip().matches("(\\S*/)?(ba|a|da)?sh")) {
            return "sh";
        } else if (statements.isEmpty()
                || command.strip().startsWith("-")
                || known.stream()
                        .flatMap(row -> row.signs().stream())
                        .anyMatch(sign -> isProgram(sign) && shows(sign, command))) {
            return "";
        }
        List<String> last = statements.get(statements.size() - 1);
        return Stream.concat(
                        Stream.of(last.get(0).replaceAll("\\d", "")),
                        last.stream()
                                .skip(1)
                                .limit(1)
                                .filter(word -> word.matches("[a-z][a-z-]*")
                                        && !address.matcher(word).matches()))
                .collect(Collectors.joining(" "));
    }

    /** Returns what like services have in common: their known program, or else their image. */
    Object origin() {
        JsonNode definition = service.definition();
        return known.isPresent()
                ? known.get()
                : definition.has("image")
                        ? definition.path("image")
                        : definition.path("build").path("context") + " "
                                + definition.path("build").path("dockerfile") + " "
                                + definition.path("build").path("target");
    }

    boolean has(KnownProgram.Role role) {
        return known.filter(row -> row.role() == role).isPresent();
    }

    boolean isSidecar() {
        return service.definition().path("network_mode").asText().startsWith("service:");
    }

    boolean alwaysRestarts() {
        return service.definition().path("restart").asText().matches("always|unless-stopped");
    }

    /** Returns whether its command, its variables or its mounted settings have this pattern. */
    boolean mentions(Pattern pattern) {
        return pattern.matcher(texts).find()
                || settings.stream().anyMatch(one -> pattern.matcher(one.name).find());
    }

    /** Returns whether the text has one of its names or static addresses. */
    boolean isNamedIn(String text) {
        return address.matcher(text).find();
    }

    List<String> values(String setting) {
        return settings.stream()
                .filter(one -> one.name.equals(setting))
                .map(Setting::value)
                .toList();
    }

    String healthCheck() {
        return String.join(" ", ComposeService.texts(service.definition().at("/healthcheck/test")));
    }

    /** Returns the TCP ports that the file or the image declares. */
    Set<Integer> ports() {
        Set<Integer> ports = new LinkedHashSet<>(service.ports());
        image.path("ExposedPorts").properties().stream()
                .map(Map.Entry::getKey)
                .map(port -> port.replace("/tcp", ""))
                .filter(port -> port.matches("\\d{1,5}"))
                .map(Integer::valueOf)
                .forEach(ports::add);
        return ports;
    }

    /** Returns the ports that the file publishes at a fixed port of the host. */
    List<Integer> published() {
        return ComposeService.elements(service.definition().path("ports"))
                .filter(port -> port.has("published"))
                .map(port -> port.path("target").asInt())
                .distinct()
                .toList();
    }

    /** Returns the mounts that it can write to, by their targets, with their sources. */
    Map<String, String> storage() {
        return ComposeService.elements(service.definition().path("volumes"))
                .filter(mount -> !mount.path("read_only").asBoolean()
                        && !new File(mount.path("source").asText()).isFile())
                .collect(Collectors.toMap(
                        mount -> mount.path("target").asText(),
                        mount -> mount.path("source").asText(),
                        (first, later) -> later));
    }

    /** Returns whether it waits for the other, names it, or was seen to connect to it. */
    boolean uses(ServiceFacts other) {
        // A proxy's settings name its own program, after which another proxy may be called.
        boolean areProxies = has(KnownProgram.Role.PROXY) && other.has(KnownProgram.Role.PROXY);
        return !service.awaits(other.service).isEmpty()
                || (!areProxies && other.address.matcher(texts).find())
                || !dials(other).isEmpty();
    }

    /** Returns the other's ports that it names, or was seen to connect to. */
    Set<Integer> dials(ServiceFacts other) {
        Set<Integer> ports = new TreeSet<>(
                seen.map(its -> its.dialed().get(other.service.name())).orElse(Set.of()));
        for (Matcher named = other.address.matcher(texts); named.find(); ) {
            Optional.ofNullable(named.group(1)).map(Integer::valueOf).ifPresent(ports::add);
        }
        return ports;
    }

    String name() {
        return service.name();
    }
}
