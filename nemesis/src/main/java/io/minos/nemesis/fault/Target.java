package io.minos.nemesis.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Which nodes a fault is for; decided when it is injected. */
public sealed interface Target
        permits Target.Leader, Target.Follower, Target.Any, Target.All, Target.Named, Target.OneOf, NodeGroup {
    /** The words for targets that {@link #parse} knows besides the names of nodes. */
    List<String> WORDS = List.of("leader", "follower", "random", "all", "minority", "majority", "leader-and-follower");

    /** The leader at that moment. */
    record Leader() implements Target {}

    /** One that does not lead. */
    record Follower() implements Target {}

    /** One, whichever. */
    record Any() implements Target {}

    record All() implements Target {}

    record Named(List<String> nodes) implements Target {
        public Named {
            nodes = List.copyOf(nodes);
            if (nodes.isEmpty() || nodes.stream().anyMatch(String::isBlank)) {
                throw new IllegalArgumentException("a target by name needs names");
            }
        }
    }

    /** One of these, whichever; one that is listed twice is twice as likely. */
    record OneOf(List<Target> targets) implements Target {
        public OneOf {
            targets = List.copyOf(targets);
            if (targets.isEmpty()) {
                throw new IllegalArgumentException("a choice of targets needs at least one");
            }
        }
    }

    /** Whether it may mean something only while the cluster has a leader. */
    default boolean needsLeader() {
        return this instanceof Leader || this instanceof Follower || this == NodeGroup.LEADER_AND_FOLLOWER
                || this instanceof OneOf one && one.targets().stream().anyMatch(Target::needsLeader);
    }

    /** Returns the word for a target that is a group of nodes, such as {@code minority}, and nothing for any other. */
    default Optional<String> group() {
        return this instanceof NodeGroup group ? Optional.of(group.text()) : Optional.empty();
    }

    /** Returns the targets of which it is one at each injection. That is only itself, unless it is a choice. */
    default Stream<Target> choices() {
        return this instanceof OneOf one ? one.targets().stream().flatMap(Target::choices) : Stream.of(this);
    }

    /** Returns the most nodes that it hits in a cluster of this size. */
    default int nodesMax(int members) {
        if (this instanceof NodeGroup group) {
            return group.size(members);
        } else if (this instanceof OneOf) {
            return choices().mapToInt(choice -> choice.nodesMax(members)).max().orElseThrow();
        }
        return this instanceof All ? members : this instanceof Named named ? named.nodes().size() : 1;
    }

    /** Returns why a cluster of this size does not have a group that it may be, such as a minority of two nodes. */
    default Optional<String> missingGroup(int members) {
        return choices().filter(choice -> choice.nodesMax(members) == 0).findFirst().flatMap(Target::group)
                .map(word -> word + " needs at least " + (parse(word) == NodeGroup.MINORITY ? 3 : 2)
                        + " nodes, and the cluster has " + members);
    }

    /** The nodes that it names. */
    default Stream<String> named() {
        return this instanceof Named named ? named.nodes().stream() : this instanceof OneOf one ? one.targets().stream().flatMap(Target::named) : Stream.empty();
    }

    /** Parses one of the {@link #WORDS}, or names with commas between. */
    static Target parse(String text) {
        return switch (text.strip()) {
            case "leader" -> new Leader();
            case "follower" -> new Follower();
            case "random" -> new Any();
            case "all" -> new All();
            case "minority" -> NodeGroup.MINORITY;
            case "majority" -> NodeGroup.MAJORITY;
            case "leader-and-follower" -> NodeGroup.LEADER_AND_FOLLOWER;
            default -> new Named(List.of(text.strip().split("\\s*,\\s*")));
        };
    }

    /**
     * The nodes meant now, in the cluster's order.
     *
     * @param leaders a cluster may have one for each shard, and the leader is then any of them
     * @throws IllegalStateException there is no such node, or none now, for instance no leader
     */
    default List<String> chooseAmong(List<String> nodes, List<String> leaders, RandomGenerator random) {
        return chooseAmong(nodes, nodes.size(), leaders, random);
    }

    /** Does the same among some nodes of a cluster that has so many members, on which the size of a group depends. */
    default List<String> chooseAmong(List<String> nodes, int members, List<String> leaders, RandomGenerator random) {
        if (this instanceof All) {
            return nodes;
        } else if (this instanceof NodeGroup group) {
            return group.require(group.draw(members, nodes, leaders, any -> true, random));
        } else if (this instanceof Named named) {
            named.nodes().stream().filter(name -> !nodes.contains(name)).findFirst().ifPresent(name -> {
                throw new IllegalStateException("no node is called " + name + "; there are " + String.join(", ", nodes));
            });
            return nodes.stream().filter(named.nodes()::contains).toList();
        } else if (this instanceof OneOf one) {
            return one.targets().get(random.nextInt(one.targets().size())).chooseAmong(nodes, members, leaders, random);
        } else if (this instanceof Any) {
            return List.of(nodes.get(random.nextInt(nodes.size())));
        }
        if (leaders.isEmpty()) {
            throw new IllegalStateException("no node says that it leads");
        } else if (this instanceof Leader) {
            List<String> free = leaders.stream().filter(nodes::contains).toList();
            return List.of(free.size() > 1 ? free.get(random.nextInt(free.size()))
                    : free.stream().findFirst().orElse(leaders.get(0)));
        }
        List<String> others = new ArrayList<>(nodes);
        others.removeAll(leaders);
        if (others.isEmpty()) {
            throw new IllegalStateException("there is no follower");
        }
        return List.of(others.get(random.nextInt(others.size())));
    }
}
