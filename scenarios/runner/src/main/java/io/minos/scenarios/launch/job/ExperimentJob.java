package io.minos.scenarios.launch.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.reports.document.Resources;
import io.minos.scenarios.launch.console.TimeLine;
import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.plan.Plan;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The manifests of a Job that runs one scenario against a StatefulSet, with only the rights that its faults need. */
public final class ExperimentJob {
    /** Reads a path of the API server. */
    interface Discovery {
        String get(String path) throws IOException;
    }

    private record Right(String apiGroup, String resource, String verbs) {}

    /** A name must leave room for "-timer" within a label's 63 characters. */
    private static final int NAME_CHARACTERS_MAX = 56;
    /** The pods of a StatefulSet get a label with its name and a hash. */
    private static final int STATEFUL_SET_NAME_CHARACTERS_MAX = 52;

    private static final int START_WITHIN_SECONDS = 600;
    private static final String FILE = "\\w[\\w.-]*";
    private static final Pattern INJECT = Pattern.compile("kube-fault (?:delete|kill|apply (" + FILE + ")) \\{host}");
    private static final Pattern EXEC = Pattern.compile("kubectl exec (?:-\\w+ )*(?:pods?/)?([a-z0-9-]+) .*");
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final List<String> COMMANDS =
            List.of("adapter", "teardown", "ready", "leader", "version", "inject", "heal", "evidence");
    private static final Pattern IMPORT = Pattern.compile("^\\s*(import|from|source|\\.) |\\brequire");
    private static final Pattern PLACEHOLDER = Pattern.compile("@([A-Z_]+)@");

    private final Path file;
    private final Scenario scenario;
    private final Pods pods;
    private final String name;
    private final Discovery discovery;
    /** The names to which each right is limited; a right without names holds for the whole namespace. */
    private final Map<Right, Set<String>> rights = new LinkedHashMap<>();

    private final JobFiles files = new JobFiles();
    private final Set<String> chaosFiles = new TreeSet<>();
    private final Set<String> unknownKinds = new TreeSet<>();
    private final Set<String> usersFiles = new TreeSet<>();

    ExperimentJob(Path file, Discovery discovery) {
        this.file = file;
        this.discovery = discovery;
        Scenario written = ScenarioFile.read(file);
        Endpoints endpoints = written.cluster()
                .target()
                .endpoints()
                .orElseThrow(() -> new ScenarioException(
                        file + " must name the pods in cluster.attach, such as [db-0.db:7000, db-1.db:7000]"));
        pods = Pods.of(endpoints);
        Plan plan = Plan.of(written, endpoints, false);
        if (!plan.skippedFaults().isEmpty()) {
            throw new ScenarioException(file + ": a Job would skip faults. " + String.join(" ", plan.differences())
                    + " To hit a pod, write a command fault with kube-fault delete {host}.");
        }
        scenario = plan.scenario();
        name = "minos-" + label(scenario.name());
        if (name.length() > NAME_CHARACTERS_MAX) {
            throw new ScenarioException("the Job's name " + name + " is longer than " + NAME_CHARACTERS_MAX
                    + " characters; give the scenario a shorter name");
        }
        // job.sh lifts the Job's deadline.
        grant("batch", "jobs", "get, patch", name);
        files.add("job.sh", Resources.text(ExperimentJob.class, "job.sh"));
        files.add("kube-fault", Resources.text(ExperimentJob.class, "kube-fault.sh"));
        scenario.allFaults().stream()
                .filter(fault -> fault.kind() == FaultKind.COMMAND)
                .forEach(this::provideFor);
        scenario.cluster().hosts().map(Hosts::places).orElse(List.of()).forEach(this::provideFor);
        addFiles();
    }

    /** @throws ScenarioException if the scenario cannot run as a Job; one line says why */
    public static String manifests(Path scenario, String image, List<String> pullSecrets) {
        return new ExperimentJob(scenario, ChaosResource::askKubectl).manifests(image, pullSecrets);
    }

    private static String label(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    }

    private void grant(String apiGroup, String resource, String verbs, String resourceName) {
        rights.computeIfAbsent(new Right(apiGroup, resource, verbs), any -> new TreeSet<>())
                .add(resourceName);
    }

    private void provideFor(Hosts.Place host) {
        Matcher exec = EXEC.matcher(String.join(" ", host.words()));
        if (!exec.matches() || !pods.byNode().containsValue(exec.group(1))) {
            throw new ScenarioException("a Job reaches only hosts such as \"kubectl exec "
                    + pods.byNode().get("n1") + " -c minos --\", whose pods are in cluster.attach");
        }
        grant("", "pods", "get", exec.group(1));
        grant("", "pods/exec", "get, create", exec.group(1));
    }

    private void provideFor(FaultSpec fault) {
        String inject = fault.value("inject", String.class).replaceAll(" +", " ");
        String heal = fault.value("heal", String.class).replaceAll(" +", " ");
        List<MatchResult> calls = INJECT.matcher(inject).results().toList();
        if (calls.size() != inject.split("kube-fault", -1).length - 1 || (fault.runsOnHost() && !calls.isEmpty())) {
            throw new ScenarioException("inject cannot be \"" + inject + "\"; write kube-fault delete {host},"
                    + " kube-fault kill {host} or kube-fault apply FILE {host}, without where: host, and put FILE"
                    + " beside the scenario");
        }
        for (MatchResult call : calls) {
            String undo = "kube-fault " + (call.group(1) == null ? "ready" : "remove " + call.group(1)) + " {host}";
            if (!heal.contains(undo)) {
                throw new ScenarioException("a fault with \"" + call.group() + "\" needs heal: " + undo);
            }
            provideSafetyChecks(pods.hitBy(fault.target()));
            if (call.group(1) != null) provideChaos(call.group(1), pods.hitBy(fault.target()));
        }
    }

    /** Before each fault, kube-fault reads every member's readiness, and tries the target's eviction as a dry run. */
    private void provideSafetyChecks(List<String> targets) {
        pods.byNode().values().forEach(member -> grant("", "pods", "get", member));
        for (String pod : targets) {
            grant("apps", "statefulsets", "get", pod.substring(0, pod.lastIndexOf('-')));
            grant("", "pods/eviction", "create", pod);
        }
    }

    private void provideChaos(String source, List<String> targets) {
        var resource = new ChaosResource(file.resolveSibling(source), pods.namespace());
        String prefix = name + "-" + label(source.replaceFirst("\\.ya?ml$", "")) + "-";
        // A resource that may hit another pod is refused before the cluster is asked anything.
        for (String pod : targets) {
            files.add(pod + "." + source + ".json", resource.forPod(pod, prefix + pod, name + "-timer"));
        }
        String plural = resource.plural(discovery);
        chaosFiles.add(source);
        if (!PodSelection.isKnown(resource.apiGroup())) unknownKinds.add(resource.kind());
        grant("batch", "jobs", "get, patch", name + "-timer");
        if (resource.apiGroup().equals(PodSelection.CHAOS_MESH)) {
            // Chaos Mesh's webhook (pkg/webhook/validate_auth.go) asks whether the user may create any of this kind.
            rights.putIfAbsent(new Right(resource.apiGroup(), plural, "create"), Set.of());
        }
        targets.forEach(pod -> grant(resource.apiGroup(), plural, "get, create, patch, delete", prefix + pod));
    }

    /** Adds the scenario, and the files beside the scenario that its commands name, such as an adapter. */
    private void addFiles() {
        String text = ScenarioFile.text(file);
        files.add(scenarioName(), text);
        for (String word : String.join(" ", commands(text)).split("[^\\w./-]+")) {
            String beside = word.replaceFirst("^\\./", "");
            if (beside.matches(FILE) && !chaosFiles.contains(beside)) addWithImports(beside);
        }
    }

    /** Adds a file if it exists, and the files of its language that its imports name. */
    private void addWithImports(String beside) {
        if (files.has(beside) || !Files.isRegularFile(file.resolveSibling(beside))) return;
        String text = files.copy(file.resolveSibling(beside));
        usersFiles.add(beside);
        String extension = beside.replaceFirst("^.*?(\\.\\w+)?$", "$1");
        if (extension.isEmpty()) return;
        text.lines()
                .filter(IMPORT.asPredicate())
                .flatMap(line -> Stream.of(line.split("[^\\w-]+")))
                .map(word -> word + extension)
                .filter(module -> module.matches(FILE))
                .forEach(this::addWithImports);
    }

    private static List<String> commands(String scenario) {
        try {
            JsonNode fields = YAML.readTree(scenario);
            return COMMANDS.stream()
                    .flatMap(field -> fields.findValues(field).stream())
                    .map(value -> value.isTextual() ? value.asText() : value.toString())
                    .toList();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private String scenarioName() {
        return label(scenario.name()) + ".scenario.yaml";
    }

    String manifests(String image, List<String> pullSecrets) {
        if (!image.matches("\\w[\\w.:/@-]*")) {
            throw new ScenarioException("--image must name an image, and not \"" + image + "\"");
        }
        String namespace = pods.namespace().isEmpty() ? "" : ", namespace: " + quoted(pods.namespace());
        Map<String, String> values = new HashMap<>(Map.of(
                "NAME",
                name,
                "NAMESPACE",
                namespace,
                "METADATA",
                "{name: " + name + namespace + "}",
                "IMAGE",
                quoted(image),
                "SCENARIO",
                scenarioName(),
                "POD_SECURITY",
                "{runAsNonRoot: true, runAsUser: 65534, runAsGroup: 65534, fsGroup: 65534,"
                        + " seccompProfile: {type: RuntimeDefault}}",
                "CONTAINER_SECURITY",
                "{allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}",
                "SMALL_RESOURCES",
                "{requests: {cpu: 10m, memory: 16Mi}, limits: {cpu: 500m, memory: 128Mi}}",
                "RULES",
                rules(),
                "REPORT",
                reportName()));
        values.put("PULL_SECRETS", references(pullSecrets));
        values.put("START_WITHIN_SECONDS", Integer.toString(START_WITHIN_SECONDS));
        values.put(
                "MEMBER_PODS",
                quoted(String.join(" ", new LinkedHashSet<>(pods.byNode().values()))));
        putFiles(values, namespace);
        values.put(
                "TIMER",
                chaosFiles.isEmpty() ? "" : filled("timer.yaml", values).strip());
        values.put(
                "TIMER_VARIABLE",
                chaosFiles.isEmpty() ? "" : "\n            - {name: TIMER, value: " + name + "-timer}");
        return header() + filled("job.yaml", values);
    }

    private static String references(List<String> pullSecrets) {
        for (String secret : pullSecrets) {
            if (!secret.matches("[a-z0-9]([a-z0-9.-]*[a-z0-9])?")) {
                throw new ScenarioException(quoted(secret) + " is not the name of a Secret; give the name that"
                        + " kubectl get secrets shows to --pull-secret");
            }
        }
        return pullSecrets.stream()
                .distinct()
                .map(secret -> "{name: " + quoted(secret) + "}")
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private void putFiles(Map<String, String> values, String namespace) {
        List<String> manifests = new ArrayList<>();
        List<String> sources = new ArrayList<>();
        for (String data : files.secrets()) {
            String own = name + ".files-" + (sources.size() + 1); // The Job's own name is for the user's Secret.
            manifests.add("---\napiVersion: v1\nkind: Secret\nmetadata: {name: " + own + namespace + "}\ndata:" + data);
            sources.add("{secret: {name: " + own + "}}");
        }
        values.put("FILES", String.join("\n", manifests));
        values.put("FILE_SOURCES", String.join(", ", sources));
    }

    private String reportName() {
        if ((name + "-report").length() <= STATEFUL_SET_NAME_CHARACTERS_MAX) return name + "-report";
        String end = "-" + HexFormat.of().toHexDigits(name.hashCode()) + "-report";
        return name.substring(0, STATEFUL_SET_NAME_CHARACTERS_MAX - end.length()) + end;
    }

    private static String filled(String template, Map<String, String> values) {
        return PLACEHOLDER
                .matcher(Resources.text(ExperimentJob.class, template))
                .replaceAll(found -> Matcher.quoteReplacement(values.get(found.group(1))));
    }

    private static String quoted(String text) {
        return TextNode.valueOf(text).toString();
    }

    /** The Job passes --yes, so this says what the prompt of --attach would. */
    private String header() {
        var text = new StringWriter();
        var out = new PrintWriter(text);
        out.println("Applying this file starts " + scenario.name() + " on the pods "
                + String.join(", ", pods.byNode().values()) + ", without another question.");
        TimeLine.faults(out, scenario);
        TimeLine.experiment(out, scenario);
        unknownKinds.forEach(kind -> out.println("Minos does not know the kind " + kind + ". The blast radius holds"
                + " only if your tool hits no pod but the one that the resource names."));
        String kubectl = "kubectl" + (pods.namespace().isEmpty() ? "" : " -n " + pods.namespace());
        if (pods.namespace().isEmpty()) {
            out.println("The pods must be in kubectl's current namespace; otherwise write POD.SERVICE.NAMESPACE.");
        }
        if (!usersFiles.isEmpty()) out.println("It has copies of " + String.join(", ", usersFiles) + ".");
        out.println("Its Secrets hold the scenario and its files in Base64, so guard this file as you guard those.");
        out.println("Its output: " + kubectl + " logs -f job/" + name);
        out.println("Its report: " + kubectl + " cp " + reportName() + "-0:run report");
        out.println(
                "To stop it, heal and keep the report: " + kubectl + " delete job/" + name + " --cascade=foreground");
        out.println("It expires unless it starts within " + START_WITHIN_SECONDS / 60 + " minutes.");
        out.println("A Job runs once. Before you apply it again, delete it and its report: kubectl delete -f FILE");
        return text.toString().lines().map(line -> "# " + line + "\n").collect(Collectors.joining());
    }

    private String rules() {
        List<String> rules = new ArrayList<>();
        rights.forEach((right, names) -> rules.add("  - {apiGroups: [" + quoted(right.apiGroup()) + "], resources: ["
                + right.resource() + "], verbs: [" + right.verbs() + "]"
                + (names.isEmpty() ? "" : ", resourceNames: [" + String.join(", ", names) + "]") + "}"));
        return String.join("\n", rules);
    }
}
