package io.minos.scenarios.scenario;

import io.minos.format.Mapping;
import io.minos.nemesis.process.Placeholders;
import io.minos.scenarios.scenario.section.ProgramKeys;
import io.minos.scenarios.store.Backends;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A list of nodes in the format that a store wants, such as {@code -join=10.0.0.2:8301 -join=10.0.0.3:8301}.
 *
 * @param each the format of one node
 * @param separator joins the nodes into one word; without it, every word of {@code each} is an argument of its own
 * @param ofRole the nodes of the role that the list is of; empty if it is of no role
 */
public record AddressList(Of of, String each, Optional<String> separator, List<String> ofRole) {
    /** Which nodes a list has. */
    public enum Of {
        OTHERS,
        ALL,
        SELF,
        FIRST;

        /** Returns those of all nodes that the list has when it is given to the node {@code self}. */
        public List<String> select(List<String> nodes, String self) {
            return switch (this) {
                case OTHERS -> nodes.stream().filter(node -> !node.equals(self)).toList();
                case ALL -> nodes;
                case SELF -> List.of(self);
                case FIRST -> nodes.subList(0, 1);
            };
        }
    }

    /** Creates a list that is of no role. */
    public AddressList(Of of, String each, Optional<String> separator) {
        this(of, each, separator, List.of());
    }

    /** Returns the nodes that it has for this node. Only a role's list crosses between backends and other nodes. */
    public List<String> select(List<String> nodes, String self) {
        return of.select(
                nodes.stream()
                        .filter(node -> ofRole.isEmpty()
                                ? Backends.includes(node) == Backends.includes(self)
                                : ofRole.contains(node))
                        .toList(),
                self);
    }

    static AddressList joined(Of of, String each, String separator) {
        return new AddressList(of, each, Optional.of(separator));
    }

    /** @param names the placeholders that {@code each} may have */
    static AddressList read(Mapping list, List<String> names, Map<String, List<String>> roles) {
        Map<String, Of> choices = new LinkedHashMap<>();
        Stream.of(Of.values()).forEach(one -> choices.put(one.name().toLowerCase(Locale.ROOT), one));
        String of = list.get(ProgramKeys.OF);
        if (!choices.containsKey(of) && !roles.containsKey(of)) {
            throw list.at(ProgramKeys.OF)
                    .unknown(
                            of,
                            Stream.concat(choices.keySet().stream(), roles.keySet().stream())
                                    .toList());
        }
        String each = list.get(ProgramKeys.EACH);
        Placeholders.unknown(each, names).ifPresent(name -> {
            String remedy = name.equals("port") ? "; add client to ports if nodes reach each other there" : "";
            throw list.wrong(ProgramKeys.EACH, Template.unknown(name, names) + remedy);
        });
        Optional<String> separator = list.find(ProgramKeys.SEPARATOR);
        if (separator.isEmpty()) list.at(ProgramKeys.EACH).checked(() -> Template.words(each));
        return choices.containsKey(of)
                ? new AddressList(choices.get(of), each, separator)
                : new AddressList(Of.ALL, each, separator, roles.get(of));
    }

    /** Returns the words of the list, given the values of the placeholders for each of its nodes. */
    public List<String> words(List<Map<String, String>> nodes) {
        if (separator.isEmpty()) {
            Template arguments = new Template(Template.words(each));
            return nodes.stream()
                    .flatMap(node -> arguments.filled(node).stream())
                    .toList();
        }
        return List.of(nodes.stream()
                .map(node -> Placeholders.filled(each, node))
                .collect(Collectors.joining(separator.get())));
    }
}
