package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the section {@code cluster.compose} for a Compose file, and marks what it could only guess. */
public final class ComposeStarter {
    public enum Client {
        BUILT_IN,
        DATABASE,
        ADAPTER
    }

    private static final Pattern LOGIN =
            Pattern.compile("(.*_)?(requirepass|(?<!empty_)password|(?<!peer_)cert_file|tls_port)");
    private static final Pattern SUPERUSER_PASSWORD =
            Pattern.compile("(?i)(?!.*(empty|random))(\\w*_)?(su|superuser|root|admin)_?(pass(word)?|pwd?)");

    private final ComposeModel model;
    private final BiFunction<String, JsonNode, List<String>> databases;
    private final Map<String, JsonNode> images = new HashMap<>();
    private final List<String> lines = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private Map<String, TrialStart.Seen> seen = Map.of();
    private Client client = Client.ADAPTER;
    private int members;

    /** @param databases returns the lines for the clients of a known database, by its name and its variables */
    private ComposeStarter(ComposeModel model, BiFunction<String, JsonNode, List<String>> databases) {
        this.model = model;
        this.databases = databases;
    }

    /** @param starter is present if the engine may be asked, and the stack be started */
    public static ComposeStarter of(
            Path file, BiFunction<String, JsonNode, List<String>> databases, Optional<TrialStart.Starter> starter)
            throws IOException {
        return of(ContainerEngine.find(), file, databases, starter);
    }

    static ComposeStarter of(
            ContainerEngine engine,
            Path file,
            BiFunction<String, JsonNode, List<String>> databases,
            Optional<TrialStart.Starter> starter)
            throws IOException {
        var result = new ComposeStarter(ComposeModel.resolve(engine, ComposeSection.of(file)), databases);
        if (result.model.services().isEmpty()) {
            throw result.model.section().refusal("no service is active; write cluster.compose by hand");
        }
        Optional<String> untried = starter.isEmpty() ? Optional.of("--no-start") : result.look(engine, starter.get());
        untried.ifPresent(why -> result.note("Minos has not seen the stack run (" + why + ")."));
        return result.write();
    }

    private Stream<ComposeService> isolated() {
        return model.services().values().stream()
                .filter(service -> service.unisolated().isEmpty());
    }

    /** Asks the engine about the images, and starts the stack. Returns why that has failed. */
    private Optional<String> look(ContainerEngine engine, TrialStart.Starter starter) {
        if (isolated().findAny().isEmpty()) {
            return Optional.of("it can isolate none of the services");
        }
        ComposeSection section = model.section()
                .forTrial(
                        isolated().findFirst().orElseThrow().name(),
                        model.services().values().stream()
                                .filter(service -> service.unisolated().isPresent())
                                .map(ComposeService::declared)
                                .distinct()
                                .toList(),
                        dataPaths(isolated()));
        try {
            ComposeStack stack = ComposeStack.of(section);
            isolated().forEach(service -> images.put(service.name(), stack.image(service)));
            List<ServiceFacts> expected = facts();
            seen = TrialStart.perform(
                    section,
                    starter,
                    (name, listens) -> isReady(
                            expected.stream()
                                    .filter(one -> one.name().equals(name))
                                    .findAny()
                                    .orElseThrow(),
                            listens,
                            expected));
            return Optional.empty();
        } catch (IOException | ScenarioException e) {
            inspectImagesAtHand(ImageSource.of(engine).engine());
            return Optional.of(oneLine(String.valueOf(e.getMessage())).replaceFirst("(?<=.{600}).+", "..."));
        }
    }

    private void inspectImagesAtHand(ContainerEngine engine) {
        isolated()
                .filter(service -> service.definition().has("image") && !images.containsKey(service.name()))
                .collect(Collectors.groupingBy(
                        service -> service.definition().path("image").asText()))
                .forEach((name, services) -> {
                    try {
                        JsonNode image = engine.inspect("image", name);
                        services.forEach(service -> images.put(service.name(), image));
                    } catch (IOException missing) {
                        // The file alone has to do for these services.
                    }
                });
    }

    /** A store opens its port for clients last. Of any other service, the trial waits for a first port or its end. */
    private static boolean isReady(ServiceFacts service, Set<Integer> listens, List<ServiceFacts> all) {
        if (service.program().isEmpty()
                && service.known.filter(KnownProgram::hasClients).isPresent()) {
            return listens.contains(
                    ServicePort.of(service, List.of(), all).orElseThrow().number());
        }
        return !listens.isEmpty();
    }

    private List<ServiceFacts> facts() {
        return model.services().values().stream()
                .map(service -> new ServiceFacts(
                        model,
                        service,
                        images.getOrDefault(service.name(), ContainerEngine.JSON.missingNode()),
                        Optional.ofNullable(seen.get(service.name()))))
                .toList();
    }

    private ComposeStarter write() {
        List<ServiceFacts> all = facts();
        var roles = new ServiceRoles(all);
        if (roles.nodes().isEmpty()) {
            throw model.section()
                    .refusal("every active service ends, so none is a server; write cluster.compose by hand");
        }
        List<ServiceFacts> nodes =
                listed("nodes", roles.nodes(), roles.doubtOfNodes(), "clients reach these: n1, n2, ...");
        List<ServiceFacts> backends = listed(
                "backends", roles.backends(), roles.doubtOfBackends(), "these get faults and no clients: b1, b2, ...");
        List<ServiceFacts> hit =
                Stream.concat(nodes.stream(), backends.stream()).toList();
        members = hit.size();
        List<ServiceFacts> omitted =
                addOthers(all.stream().filter(one -> !hit.contains(one)).toList());
        addClient(nodes.get(0), addPort(nodes, all), roles.doubtOfNodes().isPresent());
        addData(all.stream().filter(one -> !omitted.contains(one)).toList());
        if (!backends.isEmpty()
                && client == Client.ADAPTER
                && nodes.stream()
                        .flatMap(node ->
                                node.service.definition().path("volumes").valueStream())
                        .allMatch(volume -> volume.path("read_only").asBoolean())) {
            note("If only the backends keep data, add stateless: true to cluster, so that disk faults hit them.");
        }
        for (ServiceFacts one : hit) {
            one.service
                    .unisolated()
                    .ifPresent(what -> note("WARNING: " + one.name() + " has " + what
                            + ", which Minos cannot isolate; override that in a second file."));
        }
        warnOfRefusals(omitted);
        hit.stream()
                .filter(one -> ServicePort.advertisesOwnMachine(one).isPresent())
                .collect(Collectors.groupingBy(
                        one -> ServicePort.advertisesOwnMachine(one).orElseThrow(),
                        TreeMap::new,
                        Collectors.mapping(ServiceFacts::name, Collectors.joining(", "))))
                .forEach((setting, names) -> note("WARNING: " + setting + " of " + names + " advertises localhost."
                        + " A client that follows it reaches your own stack, so advertise the service's name in a"
                        + " second file."));
        return this;
    }

    /** Applies a run's own checks to the services that will run. */
    private void warnOfRefusals(List<ServiceFacts> omitted) {
        Map<String, ComposeService> services = new LinkedHashMap<>(model.services());
        omitted.forEach(one -> services.remove(one.name()));
        var running = new ComposeModel(model.section(), model.root(), services);
        for (Runnable check : List.<Runnable>of(running::fixedSubnet, running::requireFiles)) {
            try {
                check.run();
            } catch (ScenarioException refusal) {
                note("WARNING: A run will refuse " + refusal.getMessage() + ".");
            }
        }
    }

    private List<ServiceFacts> listed(
            String field, List<ServiceFacts> services, Optional<String> doubt, String meaning) {
        List<ServiceFacts> kept = services.stream().limit(Scenario.NODES_MAX).toList();
        if (!kept.isEmpty()) {
            add(
                    field + ": " + list(kept.stream().map(ServiceFacts::name)),
                    kept.size() == services.size()
                            ? doubt
                            : Optional.of("these are the first " + kept.size() + " of " + services.size()
                                    + doubt.map(", and "::concat).orElse("")),
                    meaning);
        }
        return kept;
    }

    /** Returns those that do not run. */
    private List<ServiceFacts> addOthers(List<ServiceFacts> others) {
        List<ServiceFacts> unisolated = others.stream()
                .filter(one -> one.service.unisolated().isPresent())
                .toList();
        List<ServiceFacts> tools =
                others.stream().filter(one -> one.has(KnownProgram.Role.TOOL)).toList();
        List<ComposeService> needed = model.services().values().stream()
                .filter(service -> tools.stream().noneMatch(tool -> tool.service.equals(service)))
                .toList();
        List<ServiceFacts> omitted = others.stream()
                .filter(one -> unisolated.contains(one)
                        || (tools.contains(one)
                                && needed.stream()
                                        .allMatch(service ->
                                                service.awaits(one.service).isEmpty())))
                .toList();
        if (!omitted.isEmpty()) {
            add(
                    "without: "
                            + list(omitted.stream()
                                    .map(one -> one.service.declared())
                                    .distinct()),
                    unisolated.stream()
                            .filter(one -> !one.has(KnownProgram.Role.TOOL))
                            .findFirst()
                            .map(one -> "the stack may need " + one.name() + ", but Minos cannot isolate "
                                    + one.service.unisolated().orElseThrow()),
                    "these tools do not run");
        }
        if (omitted.size() < others.size()) {
            lines.add("# These run without faults: "
                    + others.stream()
                            .filter(one -> !omitted.contains(one))
                            .map(ServiceFacts::name)
                            .collect(Collectors.joining(", ")));
        }
        return omitted;
    }

    /** Returns the first node's port. */
    private Optional<Integer> addPort(List<ServiceFacts> nodes, List<ServiceFacts> all) {
        List<Optional<ServicePort>> found =
                nodes.stream().map(node -> ServicePort.of(node, nodes, all)).toList();
        Optional<ServicePort> any = found.stream().flatMap(Optional::stream).findFirst();
        if (any.isEmpty()) {
            add(
                    "# port:",
                    Optional.of("nothing names a port, so add the one for clients, as it is in the container"),
                    "");
            return Optional.empty();
        }
        List<ServicePort> ports = found.stream()
                .map(port -> port.orElse(new ServicePort(any.get().number(), Optional.of("not all nodes name a port"))))
                .toList();
        List<Integer> numbers = ports.stream().map(ServicePort::number).toList();
        boolean areEqual = Set.copyOf(numbers).size() == 1;
        // Files often publish the port of only one node.
        boolean isShownByOne = areEqual
                && nodes.get(0).known.isPresent()
                && nodes.stream()
                        .map(node -> node.service.ports())
                        .allMatch(own -> own.isEmpty() || own.contains(numbers.get(0)))
                && ports.stream().anyMatch(port -> port.doubt().isEmpty());
        add(
                "port: " + (areEqual ? numbers.get(0) : numbers),
                isShownByOne
                        ? Optional.empty()
                        : ports.stream().flatMap(port -> port.doubt().stream()).findFirst(),
                "for clients, in the container");
        return Optional.of(numbers.get(0));
    }

    private void addClient(ServiceFacts first, Optional<Integer> port, boolean areNodesGuessed) {
        String store = first.known
                .or(() -> port.flatMap(KnownProgram::withClientPort))
                .map(KnownProgram::name)
                .orElse("");
        Optional<String> doubt = first.known.isEmpty()
                ? Optional.of("only the port suggests it")
                : areNodesGuessed ? Optional.of("it depends on the nodes") : Optional.empty();
        JsonNode variables = first.service.definition().path("environment");
        List<String> ofDatabase = databases.apply(store, variables);
        if (ComposeProgram.builtIn().containsKey(store)) {
            addBuiltIn(store, first, doubt);
        } else if (!ofDatabase.isEmpty()) {
            client = Client.DATABASE;
            boolean hasPassword = ofDatabase.stream().anyMatch(line -> line.startsWith("passwordVariable:"));
            Optional<String> likely = variables.properties().stream()
                    .map(Map.Entry::getKey)
                    .filter(name ->
                            !hasPassword && SUPERUSER_PASSWORD.matcher(name).matches())
                    .findFirst();
            add(
                    ofDatabase.get(0),
                    hasPassword || likely.isPresent() || first.known.isEmpty()
                            ? doubt
                            : Optional.of("no variable of " + first.name()
                                    + " has the password, so check the user, and set MINOS_PASSWORD"),
                    "");
            lines.addAll(ofDatabase.subList(1, ofDatabase.size()));
            likely.ifPresent(name ->
                    add("passwordVariable: " + name, Optional.of("only its name suggests it; check the user too"), ""));
        }
    }

    /** A client that the server would refuse is only a comment, so that the scenario gets an adapter. */
    private void addBuiltIn(String store, ServiceFacts node, Optional<String> doubt) {
        Optional<String> obstacle = obstacle(store, node);
        if (obstacle.isPresent()) {
            add("# client: " + store, obstacle, "");
            return;
        }
        client = Client.BUILT_IN;
        add(
                "client: " + store,
                doubt.or(() -> node.seen.isEmpty() && node.service.definition().has("build")
                        ? Optional.of("the build of " + node.name() + " may add a password, TLS or another mode")
                        : Optional.empty()),
                "it sends no password, and uses no TLS");
    }

    /** Returns why the built-in client does not seem to suit this server. */
    private static Optional<String> obstacle(String store, ServiceFacts node) {
        List<String> needs =
                KnownProgram.withImage(store).map(KnownProgram::needs).orElse(List.of());
        if (!needs.isEmpty() && !node.mentions(Pattern.compile("(?i)" + String.join("|", needs)))) {
            return Optional.of("it needs " + needs.get(0) + ", and nothing shows that " + node.name() + " has it");
        }
        return node.settings.stream()
                .filter(one -> !one.value().isEmpty())
                .map(ServiceFacts.Setting::name)
                .filter(LOGIN.asMatchPredicate())
                .findFirst()
                .map(name -> "it sends no password and uses no TLS, but " + node.name() + " has " + name);
    }

    private void addData(List<ServiceFacts> running) {
        List<String> data = dataPaths(running.stream().map(one -> one.service));
        if (!data.isEmpty()) {
            add(
                    "data: " + list(data.stream()),
                    running.stream()
                            .flatMap(one -> one.service.bindMounts())
                            .filter(mount -> data.contains(mount.path("target").asText()))
                            .map(mount -> new File(mount.path("source").asText()))
                            .filter(source -> Stream.ofNullable(source.list()).anyMatch(entries -> entries.length > 0))
                            .findFirst()
                            .map(source -> "a run starts without the files in " + source.getName()),
                    "empty volumes replace these bind mounts");
        }
    }

    private static List<String> dataPaths(Stream<ComposeService> services) {
        return services.flatMap(ComposeService::bindMounts)
                .filter(mount -> !mount.path("read_only").asBoolean()
                        && !new File(mount.path("source").asText()).isFile())
                .map(mount -> mount.path("target").asText())
                .distinct()
                .filter(IsolatedMounts::isUsualForData)
                .toList();
    }

    /** YAML would take {@code 1.10} for a number, and {@code no} for a truth value. */
    private static String list(Stream<String> words) {
        return words.map(word -> word.matches("(?i)(?!(null|true|false|yes|no|on|off|y|n)$)[a-z/][\\w./-]*")
                        ? word
                        : TextNode.valueOf(word).toString())
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private void add(String line, Optional<String> doubt, String meaning) {
        String comment = oneLine(doubt.map("GUESS: "::concat).orElse(meaning));
        lines.add(comment.isEmpty() ? line : line + " # " + comment);
    }

    private void note(String sentence) {
        remarks.add(oneLine(sentence));
    }

    private static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\u2028\\u2029]+", " ");
    }

    /** Returns the section's lines, without its {@code file}. */
    public List<String> lines() {
        return Stream.concat(lines.stream(), remarks.stream().map("# "::concat)).toList();
    }

    public boolean hasGuesses() {
        return lines.stream().anyMatch(line -> line.contains("# GUESS: "));
    }

    public Client client() {
        return client;
    }

    /** Returns how many containers get faults. */
    public int members() {
        return members;
    }
}
