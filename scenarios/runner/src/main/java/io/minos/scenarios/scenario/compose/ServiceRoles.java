package io.minos.scenarios.scenario.compose;

import io.minos.scenarios.scenario.compose.KnownProgram.Role;
import io.minos.scenarios.scenario.compose.ServiceFacts.Setting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the nodes and the backends of a stack. Services that run the same server form a group. The nodes are the
 * group that no other server uses, and the backends are what the nodes use. A service's name decides nothing.
 */
final class ServiceRoles {
    private record Group(List<ServiceFacts> members) {
        ServiceFacts first() {
            return members.get(0);
        }

        boolean any(Predicate<ServiceFacts> holds) {
            return members.stream().anyMatch(holds);
        }

        boolean differsIn(Function<ServiceFacts, ?> trait) {
            return members.stream().map(trait).distinct().count() > 1;
        }

        boolean isStore() {
            return first().known.filter(KnownProgram::hasClients).isPresent();
        }

        boolean isBuilt() {
            return first().service.definition().has("build");
        }

        boolean mayBeStore() {
            return isStore()
                    || (first().known.isEmpty()
                            && !isBuilt()
                            && first().ports().stream()
                                    .anyMatch(port ->
                                            KnownProgram.withClientPort(port).isPresent()));
        }

        boolean usesDirectly(Group other) {
            return any(client -> other.any(server -> client != server && client.uses(server)));
        }
    }

    private static final Pattern ROLE = Pattern.compile("(.*_)?(roles?|mode|type|target)");

    private final List<ServiceFacts> all;
    private final List<Group> groups = new ArrayList<>();
    private final List<ServiceFacts> setUps = new ArrayList<>();
    /** What each group uses, also through others. */
    private final Map<Group, Set<Group>> used = new HashMap<>();

    private final List<Group> servers;
    private final Optional<Group> nodes;
    private final List<Group> backends;

    ServiceRoles(List<ServiceFacts> all) {
        this.all = all;
        all.forEach(this::join);
        List.copyOf(groups).forEach(this::separateSetUp);
        for (Group group : groups) {
            used.put(
                    group,
                    groups.stream()
                            .filter(other -> !other.equals(group) && group.usesDirectly(other))
                            .collect(Collectors.toCollection(LinkedHashSet::new)));
        }
        groups.forEach(through -> groups.stream()
                .filter(group -> used.get(group).contains(through))
                .forEach(group -> used.get(group).addAll(List.copyOf(used.get(through)))));
        servers = groups.stream()
                .filter(group -> !group.any(this::ends) && !group.any(ServiceFacts::isSidecar) && !looksLikeJob(group))
                .toList();
        nodes = top(servers.stream()
                        .filter(group -> takesClients(group) && !isFrontend(group))
                        .toList())
                .or(() -> top(servers))
                .or(() -> top(
                        groups.stream().filter(group -> !group.any(this::ends)).toList()));
        backends = nodes.stream()
                .flatMap(front -> servers.stream().filter(group -> !group.equals(front) && supports(group, front)))
                .toList();
    }

    private void join(ServiceFacts service) {
        List<Group> alike = groups.stream()
                .filter(group -> group.any(member -> arePeers(member, service)))
                .toList();
        groups.removeAll(alike);
        groups.add(new Group(all.stream()
                .filter(one -> one == service || alike.stream().anyMatch(group -> group.members.contains(one)))
                .toList()));
    }

    /** Some images form a cluster in one more container, which waits for all others and alone keeps no data. */
    private void separateSetUp(Group group) {
        for (ServiceFacts one : group.members) {
            List<ServiceFacts> others =
                    group.members.stream().filter(other -> other != one).toList();
            if (others.size() > 1
                    && one.storage().isEmpty()
                    && portsOf(one).isEmpty()
                    && others.stream()
                            .allMatch(other -> !other.storage().isEmpty()
                                    && !other.uses(one)
                                    && !one.service.awaits(other.service).isEmpty())) {
                groups.set(groups.indexOf(group), new Group(others));
                groups.add(new Group(List.of(one)));
                setUps.add(one);
                return;
            }
        }
    }

    /** A replica often starts with a script of its own, and then has the ports or the data directory of its primary. */
    private boolean arePeers(ServiceFacts one, ServiceFacts other) {
        if (!one.origin().equals(other.origin()) || ends(one) != ends(other) || one.isSidecar() != other.isSidecar()) {
            return false;
        } else if (one.has(Role.PROXY)) {
            // Proxies of one image are alike only if they lead to the same servers.
            return all.stream().allMatch(server -> server.has(Role.PROXY) || one.uses(server) == other.uses(server));
        } else if (one.program().equals(other.program())
                || (one.known.isPresent() && one.alwaysRestarts() && other.alwaysRestarts())) {
            return true;
        }
        Set<Integer> ports = portsOf(one);
        Set<Integer> others = portsOf(other);
        return !ports.isEmpty() && !others.isEmpty()
                ? !Collections.disjoint(ports, others)
                : one.storage().entrySet().stream()
                        .anyMatch(mount -> !other.storage()
                                .getOrDefault(mount.getKey(), mount.getValue())
                                .equals(mount.getValue()));
    }

    /** The ports of an image would be those of all its programs. */
    private static Set<Integer> portsOf(ServiceFacts service) {
        return service.seen.map(TrialStart.Seen::listens).orElse(Set.copyOf(service.service.ports()));
    }

    private boolean ends(ServiceFacts service) {
        return service.seen.filter(TrialStart.Seen::hasCompleted).isPresent()
                || all.stream()
                        .anyMatch(other -> other.service.awaits(service.service).equals(ComposeService.COMPLETED));
    }

    /** It has a command of its own, nothing to listen at, and either stands alone or runs a store's client. */
    private boolean looksLikeJob(Group group) {
        boolean hasServerOfItsImage = groups.stream()
                .anyMatch(other -> other.first().origin().equals(group.first().origin())
                        && other.members.size() > group.members.size());
        return group.members.stream()
                        .allMatch(one -> (!one.program().isEmpty() || setUps.contains(one))
                                && portsOf(one).isEmpty()
                                && all.stream()
                                        .allMatch(other -> other.dials(one).isEmpty()))
                && !used.get(group).isEmpty()
                && (group.members.size() == 1 || hasServerOfItsImage);
    }

    private boolean isAccessory(Group group) {
        return group.first().has(Role.PROXY) || group.first().has(Role.TOOL);
    }

    /** A lone service in front of a cluster is more often its console or its proxy than the subject of the test. */
    private boolean takesClients(Group group) {
        if (group.first().known.isPresent()) {
            return group.isStore();
        } else if (group.members.size() == 1 && servers.stream().anyMatch(this::isCluster)) {
            return false;
        }
        return group.any(one -> !ServicePort.candidates(one, all).isEmpty())
                || (group.any(one -> one.seen.isEmpty())
                        && (group.members.size() == 1
                                ? group.isBuilt()
                                : used.get(group).stream()
                                        .noneMatch(other -> other.first().has(Role.STORE))));
    }

    /** It reaches a store only through an application, whose answers say more about the data. */
    private boolean isFrontend(Group group) {
        return group.first().known.isEmpty()
                && !usesStore(group)
                && servers.stream()
                        .anyMatch(other -> other.isBuilt()
                                && other.first().known.isEmpty()
                                && isInFront(group, other)
                                && usesStore(other)
                                && takesClients(other));
    }

    private boolean usesStore(Group group) {
        return servers.stream().anyMatch(other -> other.first().has(Role.STORE) && group.usesDirectly(other));
    }

    /** It is a store's image as it comes, which nothing refers to. */
    private boolean isStray(Group group) {
        return group.isStore()
                && !group.isBuilt()
                && used.get(group).isEmpty()
                && groups.stream().noneMatch(other -> other.usesDirectly(group))
                && !group.any(one -> !one.service.ports().isEmpty() || !one.settings.isEmpty());
    }

    /** Two servers that know nothing of each other are two databases. */
    private boolean isCluster(Group group) {
        return !isAccessory(group)
                && (group.members.size() > 2
                        || (group.members.size() == 2
                                && (group.usesDirectly(group)
                                        || group.first()
                                                .service
                                                .declared()
                                                .equals(group.members
                                                        .get(1)
                                                        .service
                                                        .declared())
                                        || groups.stream()
                                                .allMatch(other ->
                                                        other.first().known.isPresent() || other.equals(group)))));
    }

    private Optional<Group> top(List<Group> candidates) {
        List<Group> inOrder = candidates.stream()
                .sorted(Comparator.comparing(group -> all.indexOf(group.first())))
                .toList();
        return inOrder.stream()
                .max(Comparator.comparing(this::isBehindProxy)
                        .thenComparing(group -> !isStray(group))
                        .thenComparing(group -> candidates.stream().noneMatch(other -> isInFront(other, group)))
                        .thenComparing(group -> group.members.size() > 1)
                        .thenComparing(group -> !group.first().has(Role.COORDINATOR))
                        .thenComparing(group -> group.members.size())
                        .thenComparing(Group::isBuilt)
                        .thenComparing(group -> used.get(group).size()));
    }

    /** A proxy shows where the stack's own clients go, unless a server is its client. */
    private boolean isBehindProxy(Group group) {
        return group.members.size() > 1
                && !group.first().has(Role.COORDINATOR)
                && groups.stream()
                        .filter(proxy -> proxy.first().has(Role.PROXY)
                                && proxy.any(one -> !one.dials(group.first()).isEmpty()))
                        .anyMatch(proxy -> servers.stream()
                                .noneMatch(other ->
                                        other.members.size() > 1 && !other.equals(proxy) && other.usesDirectly(proxy)));
    }

    private boolean isInFront(Group one, Group other) {
        return used.get(one).contains(other)
                && !used.get(other).contains(one)
                && !one.first().has(Role.COORDINATOR);
    }

    /** An application may have its stores' addresses in its code, where Minos does not see them. */
    private boolean supports(Group group, Group front) {
        return !group.first().has(Role.TOOL)
                && (used.get(front).contains(group)
                        || group.first().has(Role.PART)
                        || (group.mayBeStore() && !used.get(group).contains(front) && !front.isStore())
                        || (group.members.size() > 1
                                && (group.first().has(Role.COORDINATOR)
                                        || group.first()
                                                .origin()
                                                .equals(front.first().origin())
                                        || (isBehindProxy(front)
                                                && takesClients(group)
                                                && group.usesDirectly(front)))));
    }

    List<ServiceFacts> nodes() {
        return nodes.map(ServiceRoles::withClients).orElse(List.of());
    }

    /** Of the roles of an unknown program, clients reach those that publish the port which most members publish. */
    private static List<ServiceFacts> withClients(Group group) {
        Optional<String> role =
                roleSetting(group).filter(name -> group.first().known.isEmpty());
        List<Integer> published =
                group.members.stream().flatMap(one -> one.published().stream()).toList();
        if (role.isEmpty() || published.isEmpty()) {
            return group.members;
        }
        Integer port = Collections.max(published, Comparator.comparing(one -> Collections.frequency(published, one)));
        return group.members.stream()
                .filter(one -> group.any(other -> other.published().contains(port)
                        && other.values(role.get()).equals(one.values(role.get()))))
                .toList();
    }

    List<ServiceFacts> backends() {
        List<ServiceFacts> withClients = nodes();
        return all.stream()
                .filter(one -> !withClients.contains(one)
                        && Stream.concat(nodes.stream(), backends.stream())
                                .anyMatch(group -> group.members.contains(one)))
                .toList();
    }

    /** Returns why other services might be the nodes. */
    Optional<String> doubtOfNodes() {
        Group front = nodes.orElseThrow();
        List<String> rivals = names(group -> !group.equals(front)
                && !group.any(this::ends)
                && !isAccessory(group)
                && !group.first().has(Role.PART)
                && !isSureBackend(group)
                && !isSureJob(group));
        if (!rivals.isEmpty()) {
            return Optional.of("clients might reach " + String.join(", ", rivals) + " instead, or too");
        } else if (nodes().size() < front.members.size()) {
            return roleSetting(front).map(name -> "clients might also reach the backends with another " + name);
        } else if (!servers.contains(front) || !takesClients(front)) {
            return Optional.of("nothing shows that these serve clients");
        } else if (front.members.size() > 1 && !isCluster(front)) {
            return Optional.of("nothing shows that these form one cluster");
        }
        boolean listenAlike = front.members.stream()
                .allMatch(one -> one.seen.isPresent() && portsOf(one).equals(portsOf(front.first())));
        return (!listenAlike && front.differsIn(ServiceFacts::program)
                        ? Optional.of("these have different commands")
                        : difference(front))
                .map(sign -> sign + ", so they might have different roles");
    }

    /** An arbiter or a witness runs the server of its peers, and listens at their ports. */
    private static Optional<String> difference(Group group) {
        return roleSetting(group)
                .map("these differ in "::concat)
                .or(() -> group.differsIn(one -> one.storage().isEmpty())
                        ? Optional.of("only some of these keep data")
                        : Optional.empty());
    }

    private static Optional<String> roleSetting(Group group) {
        return group.members.stream()
                .flatMap(one -> one.settings.stream())
                .map(Setting::name)
                .filter(ROLE.asMatchPredicate())
                .filter(name -> group.differsIn(one -> one.values(name)))
                .findFirst();
    }

    private boolean isSureBackend(Group group) {
        Group front = nodes.orElseThrow();
        boolean isApplication = !front.isStore() && (front.isBuilt() || front.members.size() > 1);
        return group.mayBeStore()
                && isInFront(front, group)
                && (group.first().has(Role.COORDINATOR)
                        ? front.isStore() || front.members.size() > 1
                        : isApplication && !isCluster(group));
    }

    /** It runs another program of a known store's image. */
    private boolean isSureJob(Group group) {
        return !servers.contains(group)
                && group.first().known.isPresent()
                && group.members.size() == 1
                && nodes().size() > 2;
    }

    /** Returns why some of the backends might be none. */
    Optional<String> doubtOfBackends() {
        List<String> unproven = names(group -> backends.contains(group)
                && !group.first().has(Role.PART)
                && !used.get(nodes.orElseThrow()).contains(group));
        return unproven.isEmpty()
                ? Optional.empty()
                : Optional.of("nothing shows that the nodes use " + String.join(", ", unproven));
    }

    private List<String> names(Predicate<Group> holds) {
        List<Group> chosen = groups.stream().filter(holds).toList();
        return all.stream()
                .filter(one -> chosen.stream().anyMatch(group -> group.members.contains(one)))
                .map(ServiceFacts::name)
                .toList();
    }
}
