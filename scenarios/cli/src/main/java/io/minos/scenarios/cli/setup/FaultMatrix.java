package io.minos.scenarios.cli.setup;

import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromOffer;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.plan.Lack;
import io.minos.scenarios.scenario.plan.MachineOffer;
import io.minos.scenarios.scenario.plan.Offer;
import io.minos.scenarios.scenario.plan.Place;
import io.minos.scenarios.scenario.plan.StoreOffer;
import io.minos.scenarios.sim.SimulatorOffer;
import io.minos.scenarios.store.StoreKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of store, place and fault, made from the declarations that the plan goes by. */
public final class FaultMatrix {

    private static final int NAME_WIDTH = 20;
    private static final int CELL_WIDTH = 3;

    /** A place, with its heading in the table and the words that explain the heading. */
    private record Column(String heading, String words, Offer place) {}

    private static final List<Column> STARTED = List.of(
            new Column("L", "on this machine's loopback", Place.LOCAL),
            new Column("N", "with --hosts namespaces", Place.NAMESPACES),
            new Column("H", "on other hosts", Place.HOSTS));
    private static final List<Column> ATTACHED = List.of(
            new Column("A", "with --attach", Place.ATTACHED),
            new Column("AH", "with --attach and --hosts", Place.ATTACHED_WITH_HOSTS));
    private static final Column SIMULATED = new Column("S", "in the simulator", new SimulatorOffer("FILE"));
    private static final Column IN_MEMORY = new Column("M", "for a Maelstrom program", new MaelstromOffer());

    private FaultMatrix() {}

    private static Stream<Column> allColumns() {
        return Stream.of(STARTED, ATTACHED, List.of(SIMULATED, IN_MEMORY)).flatMap(List::stream);
    }

    /** Only the reference node can be simulated, and {@code --attach} speaks etcd's API. */
    private static List<Column> columns(StoreKind store) {
        return switch (store.name()) {
            case "reference" ->
                Stream.concat(STARTED.stream(), Stream.of(SIMULATED)).toList();
            case "etcd" -> Stream.concat(STARTED.stream(), ATTACHED.stream()).toList();
            default -> STARTED;
        };
    }

    /** Returns the table for machines that have all programs and privileges, with its legend. */
    public static String of(List<StoreKind> stores) {
        List<String> reasons = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        lines.add(row("", stores, StoreKind::name) + "maelstrom");
        lines.add(row("", stores, store -> cells(store, Column::heading)) + IN_MEMORY.heading());
        for (FaultKind kind : FaultKind.values()) {
            Function<Offer, String> cell = offer -> offer.lacks(kind)
                    .map(lack -> footnote(lack.reason(), reasons))
                    .orElse("+");
            lines.add(row(
                            kind.text(),
                            stores,
                            store -> cells(
                                    store,
                                    column -> cell.apply(
                                            StoreOffer.declaredBy(store).and(column.place()))))
                    + cell.apply(IN_MEMORY.place()));
        }
        lines.add("");
        allColumns().forEach(column -> lines.add(pad(column.heading(), CELL_WIDTH) + " " + column.words()));
        lines.add("");
        lines.add("+   The fault works. A number says why it does not: the fault");
        reasons.forEach(reason -> lines.add(pad(footnote(reason, reasons), CELL_WIDTH) + " " + reason));
        return String.join("\n", lines) + "\n";
    }

    private static String footnote(String reason, List<String> reasons) {
        if (!reasons.contains(reason)) {
            reasons.add(reason);
        }
        return Integer.toString(reasons.indexOf(reason) + 1);
    }

    /** Returns a line up to the last column, which belongs to no store. */
    private static String row(String name, List<StoreKind> stores, Function<StoreKind, String> text) {
        return stores.stream()
                .map(store -> pad(
                        text.apply(store),
                        Math.max(store.name().length(), columns(store).size() * CELL_WIDTH)))
                .collect(Collectors.joining("  ", pad(name, NAME_WIDTH), "  "));
    }

    private static String cells(StoreKind store, Function<Column, String> cell) {
        return columns(store).stream()
                .map(column -> pad(cell.apply(column), CELL_WIDTH))
                .collect(Collectors.joining());
    }

    private static String pad(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }

    /** Returns, in words, the places that allow this kind. */
    static String places(FaultKind kind) {
        return allColumns()
                .filter(column -> column.place().lacks(kind).isEmpty())
                .map(Column::words)
                .collect(Collectors.joining(", "));
    }

    /** Returns what this machine lacks for this kind, in the simplest place that allows it. */
    static Optional<String> missingHere(FaultKind kind) {
        Optional<Hosts> hosts = Place.LOCAL.lacks(kind).map(needsNamespaces -> new Hosts(List.of()));
        return new MachineOffer(hosts, false).lacks(kind).map(Lack::reason);
    }
}
