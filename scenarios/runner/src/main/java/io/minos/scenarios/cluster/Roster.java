package io.minos.scenarios.cluster;

import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.ClusterShape;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster's members, by name, in order. Thread-safe. */
final class Roster {
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final List<Member> founders;

    /** @param count how many of them the scenario has; one more is a spare */
    Roster(List<Member> members, int count) {
        founders = List.copyOf(members.subList(0, count));
        members.forEach(member -> this.members.put(member.name(), member));
    }

    /** Of the {@link #founders}. */
    List<String> names() {
        return founders.stream().map(Member::name).toList();
    }

    /** All but the spare. */
    List<Member> founders() {
        return founders;
    }

    /** Returns the groups in which the founders start for the first time, each when those before it serve. */
    List<List<Member>> tiers() {
        return List.copyOf(founders.stream().collect(Collectors.groupingBy(Roster::tier, TreeMap::new, Collectors.toList())).values());
    }

    private static int tier(Member member) {
        return Backends.includes(member.name()) ? 0 : member.name().equals("n1") && member.start().program().startsFirstNodeAlone() ? 1 : 2;
    }

    Optional<String> spare() {
        return members.keySet().stream().skip(founders.size()).findFirst();
    }

    /** By node. A spare that never ran has none. */
    Map<String, Path> logs() {
        Map<String, Path> logs = new LinkedHashMap<>();
        members.forEach((name, member) -> logs.put(name, member.process().log()));
        // A spare may never have started, and no node does while its backends do not serve.
        logs.values().removeIf(Files::notExists);
        return logs;
    }

    Collection<Member> all() {
        return members.values();
    }

    Stream<Member> alive() {
        return members.values().stream().filter(member -> member.process().isAlive());
    }

    /** @throws IllegalArgumentException there is no such node */
    Member member(String node) {
        Member member = members.get(node);
        if (member == null) {
            throw new IllegalArgumentException("there is no node " + node);
        }
        return member;
    }

    Map<String, Long> pids() {
        Map<String, Long> pids = new HashMap<>();
        members.values().forEach(member -> member.process().pid().ifPresent(pid -> pids.put(member.name(), pid)));
        return pids;
    }

    /** Tells these to stop, and waits for it. */
    static void stop(Stream<Member> members) {
        List<CompletableFuture<Void>> stopping = members
                .map(member -> CompletableFuture.runAsync(member::stop, task -> Daemons.start("stop-node", task)))
                .toList();
        stopping.forEach(CompletableFuture::join);
    }

    /** Ends all nodes at once, as {@link NodeProcess#abandon} does. */
    void abandonAll() {
        Daemons.runSideBySide("abandon-node", all().stream().<Runnable>map(member -> member.process()::abandon).toList());
    }

    /** Without one most stores serve nobody: the first nodes of a cluster that was killed whole cannot be waited for. */
    boolean quorumRuns() {
        boolean stateless = ClusterShape.of(founders.get(0).start().program()).isStateless();
        return founders.stream().filter(member -> !stateless || Backends.includes(member.name()))
                .collect(Collectors.groupingBy(member -> Backends.includes(member.name()))).values().stream()
                .allMatch(Roster::quorumRuns);
    }

    private static boolean quorumRuns(List<Member> voters) {
        boolean needsAll = ProgramProfile.of(voters.get(0).start().program().profile()).waitsForAllPeers();
        return voters.stream().filter(member -> member.process().isAlive()).count()
                >= (needsAll ? voters.size() : voters.size() / 2 + 1);
    }
}
