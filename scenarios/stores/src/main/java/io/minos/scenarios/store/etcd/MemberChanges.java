package io.minos.scenarios.store.etcd;

import io.minos.checker.history.Action;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.nemesis.fault.Membership;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.store.Journal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes who is a member, as etcd's operators do. An answer may be lost, so what counts is what a member lists that has just served. etcd refuses a change that a majority
 * might not survive, and any before all members have been connected for five seconds: then it is asked again.
 */
final class MemberChanges implements Membership {
    private static final long REST_MILLIS = 250;

    private final EtcdNodes nodes;
    private final Journal journal;
    private final Map<String, String> peerUrls;
    private final ChangeTimeout timeout = new ChangeTimeout();

    /** @param peerUrls by node */
    MemberChanges(EtcdNodes nodes, Journal journal, Map<String, String> peerUrls) {
        this.nodes = nodes;
        this.journal = journal;
        this.peerUrls = new ConcurrentHashMap<>(peerUrls);
    }

    @Override
    public Set<String> list() throws IOException {
        return reach("", members -> true, Operation.request(new Action.Administration.MemberList())).stream()
                .map(Action.Member::toString)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void remove(String node) throws IOException {
        String id = id(node);
        // In a container, the user's file decides which URL the successor advertises.
        nodes.running()
                .flatMap(member -> member.status().memberList().success().stream())
                .limit(1)
                .flatMap(list -> list.getMembersList().stream())
                .filter(member -> Long.toHexString(member.getID()).equals(id) && member.getPeerURLsCount() == 1)
                .forEach(member -> peerUrls.put(node, member.getPeerURLs(0)));
        reach(
                node,
                members -> members.stream().noneMatch(member -> member.id().equals(id)),
                Operation.request(new Action.Administration.MemberRemove(id)));
    }

    /** The new member is the one that no node has been yet. */
    @Override
    public void add(String node, boolean learner) throws IOException {
        reach(
                node,
                members -> members.stream().anyMatch(member -> !nodes.isKnown(member.id())),
                new Operation.Administration.MemberAdd(peerUrls.get(node), learner));
    }

    @Override
    public void promote(String node) throws IOException {
        String id = id(node);
        reach(
                node,
                members -> members.contains(new Action.Member(id, false)),
                Operation.request(new Action.Administration.MemberPromote(id)));
    }

    private String id(String node) throws IOException {
        long id = nodes.memberId(node);
        if (id == 0) {
            throw new IOException(node + " has never said which member it is");
        }
        return Long.toHexString(id);
    }

    /** @param change asked for until the members are so; not of this node itself */
    private List<Action.Member> reach(String node, Predicate<List<Action.Member>> goal, Operation change)
            throws IOException {
        long startNanos = System.nanoTime();
        String problem = "no other member serves";
        for (boolean retry = false;
                System.nanoTime() - startNanos < timeout.current().toNanos();
                retry = true) {
            Optional<Member> asked = recipient(node, retry);
            if (asked.isPresent()) {
                timeout.memberServed();
                Outcome<Answer> list = ask(asked.get(), Operation.request(new Action.Administration.MemberList()));
                Optional<List<Action.Member>> members =
                        list.success().map(answer -> ((Action.Administration.MemberList) answer.told()).members());
                if (members.filter(goal).isPresent()) {
                    return members.get();
                }
                problem = (members.isPresent() ? ask(asked.get(), change) : list)
                        .problem()
                        .map(Object::toString)
                        .orElse(problem);
            }
            Waits.sleep(REST_MILLIS);
        }
        throw new IOException(change.asked().says() + " did not complete within "
                + timeout.expired().toSeconds() + " s: " + problem);
    }

    /**
     * Returns a member other than this node that serves. A retry goes to the leader, because a follower may be unable
     * to forward the change: with authentication on, it cannot forward a promotion (etcd issue 20757).
     */
    private Optional<Member> recipient(String node, boolean retry) {
        Optional<Member> leader = retry
                ? nodes.leader()
                        .flatMap(elected -> nodes.running()
                                .filter(member -> member.name().equals(elected.node()))
                                .findFirst())
                : Optional.empty();
        return Stream.concat(leader.stream(), nodes.running())
                .filter(member -> !member.name().equals(node) && nodes.serves(member.name()))
                .findFirst();
    }

    private Outcome<Answer> ask(Member member, Operation operation) {
        return journal.perform(member.name(), nodes.counted(member.operator()), operation)
                .join();
    }
}
