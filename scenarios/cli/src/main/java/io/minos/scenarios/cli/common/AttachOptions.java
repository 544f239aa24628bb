package io.minos.scenarios.cli.common;

import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.cluster.attach.Access;
import io.minos.scenarios.launch.ClusterAttachment;
import io.minos.scenarios.launch.console.RunLine;
import io.minos.scenarios.launch.console.TimeLine;
import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.section.StoreUrls;
import io.minos.scenarios.store.AttachableStore;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The cluster that runs already: where it is, how to enter it, and whether it may be broken. Its variables are etcdctl's too. */
public final class AttachOptions implements ClusterAttachment {
    @Option(
            names = "--attach",
            paramLabel = "URL[,URL...]",
            description = "Test an existing cluster instead of starting one. Give for each member a URL of etcd, "
                    + "a JDBC URL, or HOST:PORT for your own adapter or class.")
    private @Nullable String urls;

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "With --attach: verify the members' certificates with this CA bundle "
                    + "(default: $ETCDCTL_CACERT).")
    private @Nullable String cacert;

    @Option(
            names = "--cert",
            paramLabel = "FILE",
            description = "With --attach: identify the client with this TLS certificate (default: $ETCDCTL_CERT).")
    private @Nullable String cert;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "With --attach: private key of the client certificate (default: $ETCDCTL_KEY).")
    private @Nullable String key;

    @Option(
            names = "--insecure-skip-tls-verify",
            description = "With --attach: do not verify the members' certificates.")
    private boolean unverified;

    @Option(
            names = "--user",
            paramLabel = "NAME[:PASSWORD]",
            description = "With --attach: authenticate as this user (default: $ETCDCTL_USER).")
    private @Nullable String user;

    @Option(
            names = "--password",
            paramLabel = "PASSWORD",
            description = "With --attach: password for --user (default: $ETCDCTL_PASSWORD, or $MINOS_PASSWORD "
                    + "for a database).")
    private @Nullable String password;

    @Option(
            names = "--yes",
            description = "With --attach: inject the scenario's faults without asking for confirmation.")
    private boolean yes;

    @Override
    public Optional<Endpoints> endpoints() {
        try {
            return Optional.ofNullable(urls).map(StoreUrls::withoutSecrets).map(Endpoints::parse);
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("--attach " + e.getMessage());
        }
    }

    /** @throws ScenarioException a file is not what it should be, or a password is missing */
    @Override
    public Access access() {
        Map<String, String> variables = System.getenv();
        String[] who = given(user, "ETCDCTL_USER", variables).split(":", 2);
        String secret = who.length > 1 && password == null ? who[1] : given(password, "ETCDCTL_PASSWORD", variables);
        if (!who[0].isEmpty() && secret.isEmpty()) {
            throw new ScenarioException(
                    "--user " + who[0] + " has no password: write " + who[0] + ":PASSWORD, or set ETCDCTL_PASSWORD");
        }
        SSLContext tls = Access.tls(
                given(cacert, "ETCDCTL_CACERT", variables),
                given(cert, "ETCDCTL_CERT", variables),
                given(key, "ETCDCTL_KEY", variables),
                !unverified);
        return new Access(tls, who[0], secret);
    }

    @Override
    public AttachableStore.Request request(Endpoints endpoints, Map<String, String> flags) {
        if (cacert != null || cert != null || key != null || unverified) {
            throw new ScenarioException(
                    "the options for TLS apply only to https URLs; set TLS up in the URL's properties");
        }
        Map<String, String> byNode = new LinkedHashMap<>();
        StoreUrls.split(urls == null ? endpoints.toString() : urls)
                .forEach(url -> byNode.put(endpoints.nodes().get(byNode.size()), url));
        String[] who = Objects.requireNonNullElse(user, "").split(":", 2);
        return new AttachableStore.Request(
                byNode,
                who[0],
                who.length > 1 && password == null
                        ? who[1]
                        : given(password, StoreUrls.PASSWORD_VARIABLE, System.getenv()),
                flags);
    }

    private static String given(@Nullable String option, String variable, Map<String, String> variables) {
        return option != null ? option : variables.getOrDefault(variable, "");
    }

    /** The same options for the command line that does it again; a password is nobody else's business. */
    @Override
    public RunLine in(RunLine line) {
        return line.with("--attach", urls == null ? null : StoreUrls.withoutSecrets(urls))
                .with("--cacert", cacert)
                .with("--cert", cert)
                .with("--key", key)
                .flag("--insecure-skip-tls-verify", unverified)
                .with("--user", user == null ? null : user.replaceFirst(":.*", ""));
    }

    /**
     * Before anything is broken that Minos has not started: says what and where, and wants a yes.
     *
     * @throws ScenarioException there is none
     */
    public void confirm(List<Scenario> runs, PrintWriter terminal) {
        List<Scenario> breaking = runs.stream()
                .filter(run -> !run.faults().isEmpty()
                        || TestCommandsWorkload.in(run.workloads()).isPresent())
                .toList();
        if (breaking.isEmpty()) {
            return;
        }
        for (Scenario run : breaking) {
            terminal.println(run.name() + " breaks the cluster at "
                    + run.cluster().target().endpoints().orElseThrow() + ", which Minos has not started:");
            TimeLine.faults(terminal, run);
            TestCommandsWorkload.in(run.workloads())
                    .ifPresent(commands -> terminal.println("  the test commands in " + commands.directory()
                            + " run as written; only their keys under $MINOS_PREFIX are removed"));
            run.cluster()
                    .hosts()
                    .ifPresent(hosts -> terminal.println("  its hosts are reached through: "
                            + String.join(
                                    ", ",
                                    hosts.places().stream()
                                            .map(Hosts.Place::run)
                                            .toList())));
            if (run.faults().stream()
                    .anyMatch(fault -> fault.kind() == FaultKind.COMMAND
                            && !fault.runsOnHost()
                            && !fault.value("heal", String.class).startsWith("kube-fault "))) {
                terminal.println("  heal runs on this machine: if it loses the network, the fault stays;"
                        + " with parameters: {where: host} and --hosts, the host heals itself");
            }
            terminal.println("  a fault lasts longer by the time that it takes to inject and prove it");
            TimeLine.experiment(terminal, run);
        }
        terminal.flush();
        if (!yes && !agrees()) {
            throw new ScenarioException("nothing was run: confirm these faults with --yes");
        }
    }

    private static boolean agrees() {
        var terminal = System.console();
        String answer = terminal == null ? null : terminal.readLine("%s", "Go on? [y/N] ");
        return answer != null && List.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT));
    }
}
