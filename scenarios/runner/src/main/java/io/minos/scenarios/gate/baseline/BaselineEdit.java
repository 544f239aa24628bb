package io.minos.scenarios.gate.baseline;

import com.fasterxml.jackson.databind.node.TextNode;
import io.minos.format.Key;
import io.minos.format.YamlOutput;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Adds to an entry's {@code with} in the text of a valid baseline, and leaves the rest as its author wrote it. */
final class BaselineEdit {
    private BaselineEdit() {}

    /** @param place of the entry, from 0 */
    static String withLabels(String yaml, int place, List<String> labels) {
        if (labels.isEmpty()) return yaml;
        Node all = field((MappingNode) new Yaml().compose(new StringReader(yaml)), BaselineFile.ACCEPTED)
                .orElseThrow()
                .getValueNode();
        var entry = (MappingNode)
                (all instanceof SequenceNode list ? list.getValue().get(place) : all);
        String inline =
                labels.stream().map(label -> new TextNode(label).toString()).collect(Collectors.joining(", "));
        String newline = yaml.contains("\r\n") ? "\r\n" : "\n";
        Node with = field(entry, BaselineFile.WITH).map(NodeTuple::getValueNode).orElse(null);
        if (with == null) {
            Mark reason = field(entry, BaselineFile.REASON)
                    .map(NodeTuple::getKeyNode)
                    .orElse(entry)
                    .getStartMark();
            return inserted(
                    yaml,
                    offset(yaml, reason),
                    "with: [" + inline + "]"
                            + (entry.getFlowStyle() == FlowStyle.FLOW
                                    ? ", "
                                    : newline + " ".repeat(reason.getColumn())));
        }
        if (!(with instanceof SequenceNode list) || list.getValue().isEmpty()) {
            return yaml.substring(0, offset(yaml, with.getStartMark())).stripTrailing() + " [" + inline + "]"
                    + yaml.substring(offset(yaml, with.getEndMark()));
        }
        int end = offset(yaml, list.getValue().get(list.getValue().size() - 1).getEndMark());
        if (list.getFlowStyle() == FlowStyle.FLOW) return inserted(yaml, end, ", " + inline);
        String item = newline + " ".repeat(list.getStartMark().getColumn()) + "- ";
        return inserted(
                yaml,
                (yaml + newline).indexOf(newline, end),
                labels.stream().map(label -> item + YamlOutput.quoted(label)).collect(Collectors.joining()));
    }

    private static Optional<NodeTuple> field(MappingNode map, Key<?> wanted) {
        return map.getValue().stream()
                .filter(field -> field.getKeyNode() instanceof ScalarNode key
                        && key.getValue().equalsIgnoreCase(wanted.name()))
                .findFirst();
    }

    private static int offset(String yaml, Mark mark) {
        return yaml.offsetByCodePoints(0, mark.getIndex());
    }

    private static String inserted(String yaml, int offset, String text) {
        return yaml.substring(0, offset) + text + yaml.substring(offset);
    }
}
