package io.minos.scenarios.sim;

import io.minos.node.sim.WorldOptions;
import io.minos.scenarios.scenario.Components;
import io.minos.scenarios.scenario.Fields;
import io.minos.scenarios.scenario.YamlText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The world's options as scenario files say them, in groups: {@code network}, {@code disk}, {@code clocks}, {@code node}. They are the
 * components of {@link WorldOptions}' parts, by their names.
 */
final class SimulationSection {
    static final String NETWORK = "network";
    static final String DISK = "disk";
    static final String CLOCKS = "clocks";
    static final String NODE = "node";
    /** A file has a duration for these nanoseconds. */
    private static final Set<String> TIMES = Set.of("latencyMin", "latencyMean", "syncMean", "wakeMax", "tick", "requestTimeout", "watchProgress");
    /** A file has a size for these bytes, and leaves the word out of the name. */
    private static final Set<String> SIZES = Set.of("capacityBytes", "snapshotPartBytes", "appendBytesMax", "watchFragmentBytes");
    /** What a replica would refuse only when the world begins: less than 1 of these, and less than 0 of those. */
    private static final Set<String> POSITIVE = Set.of("tick", "electionSpreadTicks", "heartbeatTicks", "requestTimeout", "snapshotCount", "snapshotPartBytes",
            "appendBytesMax", "inflightMax", "watchFragmentBytes", "watchProgress");
    private static final Set<String> NOT_NEGATIVE = Set.of("catchUpEntries", "compactRetention");

    private SimulationSection() {}

    /** All options, by group and name, as text. */
    static Map<String, Map<String, String>> groups(WorldOptions world) {
        Map<String, Map<String, String>> groups = new LinkedHashMap<>();
        groups.put(NETWORK, texts(world.net()));
        groups.put(DISK, texts(world.disk()));
        groups.put(CLOCKS, texts(world.clocks()));
        groups.put(NODE, texts(world.node()));
        return groups;
    }

    private static Map<String, String> texts(Record group) {
        Map<String, String> texts = new LinkedHashMap<>();
        Components.of(group).forEach((component, value) -> texts.put(name(component), text(component, value)));
        return texts;
    }

    private static String name(String component) {
        return SIZES.contains(component) ? component.replace("Bytes", "") : component;
    }

    private static String text(String component, Object value) {
        if (TIMES.contains(component)) {
            return YamlText.duration(Duration.ofNanos((Long) value));
        } else if (SIZES.contains(component)) {
            return YamlText.size(((Number) value).longValue());
        } else if (value instanceof WorldOptions.Net.Shape shape) {
            return text(shape);
        }
        return value instanceof Double rate ? YamlText.number(rate) : value.toString();
    }

    private static String text(WorldOptions.Net.Shape shape) {
        return shape.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** @param base what is not said is as there */
    static WorldOptions read(Fields section, WorldOptions base) {
        WorldOptions read = new WorldOptions(base.members(), group(section, NETWORK, base.net()), group(section, DISK, base.disk()),
                group(section, CLOCKS, base.clocks()), group(section, NODE, base.node()));
        if (read.node().electionTicks() <= read.node().heartbeatTicks()) {
            throw section.complaint(section.pathOf(NODE), "electionTicks must be more than heartbeatTicks");
        }
        return read;
    }

    private static <R extends Record> R group(Fields section, String name, R base) {
        return section.section(name, List.copyOf(texts(base).keySet())).made(fields -> {
            R read = Components.changed(base, (component, otherwise) -> value(fields, component, otherwise));
            Components.of(read).forEach(SimulationSection::requireUsable);
            return read;
        });
    }

    private static void requireUsable(String component, Object value) {
        if (POSITIVE.contains(component) && ((Number) value).longValue() < 1 || NOT_NEGATIVE.contains(component) && ((Number) value).longValue() < 0) {
            throw new IllegalArgumentException(name(component) + " is too small");
        }
    }

    private static Object value(Fields fields, String component, Object otherwise) {
        String name = name(component);
        if (TIMES.contains(component)) {
            return fields.duration(name, Duration.ofNanos((Long) otherwise)).toNanos();
        } else if (SIZES.contains(component)) {
            return size(fields, name, otherwise);
        } else if (otherwise instanceof Integer number) {
            return fields.integer(name, number);
        } else if (otherwise instanceof Long number) {
            return fields.whole(name).orElse(number);
        } else if (otherwise instanceof Boolean truth) {
            return fields.truth(name, truth);
        }
        return otherwise instanceof Double rate ? fields.rate(name, rate) : shape(fields, (WorldOptions.Net.Shape) otherwise);
    }

    private static Object size(Fields fields, String name, Object otherwise) {
        long bytes = fields.size(name, ((Number) otherwise).longValue());
        if (otherwise instanceof Long) {
            return bytes;
        } else if (bytes > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(name + " is too large");
        }
        return (int) bytes;
    }

    private static WorldOptions.Net.Shape shape(Fields fields, WorldOptions.Net.Shape otherwise) {
        List<WorldOptions.Net.Shape> shapes = List.of(WorldOptions.Net.Shape.values());
        String text = fields.text("shape", text(otherwise));
        return shapes.stream().filter(shape -> text(shape).equals(text)).findFirst()
                .orElseThrow(() -> fields.unknown("shape", text, shapes.stream().map(SimulationSection::text).toList()));
    }
}
