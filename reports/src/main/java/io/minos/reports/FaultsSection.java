package io.minos.reports;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Table;
import io.minos.reports.plot.Units;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Shows the faults of a run: each with its evidence while they are few, and otherwise their counts. */
record FaultsSection(Markup page, Judgement judgement) {
    private static final int LISTED_MAX = 100;

    void write() {
        writeNotable();
        int count = judgement.faults().size();
        if (!FaultGroups.of(judgement.faults()).worthwhile()) return;
        if (count > LISTED_MAX) {
            page.note("The timeline and " + Reports.RESULT + " have every fault.");
        } else {
            page.fold("All " + Units.count(count, "fault") + ", one by one", () -> faults(fault -> true));
        }
    }

    /** Lists only the notable ones among many faults, for a summary or a long run. */
    void writeNotable() {
        FaultGroups groups = FaultGroups.of(judgement.faults());
        if (judgement.faults().isEmpty()) {
            page.note(
                    new RunFacts(judgement.run(), "").isForeign()
                            ? "Minos knows of none in this history, which another program recorded."
                            : "None was injected, so this run says nothing about the store's fault tolerance.");
        } else if (!groups.worthwhile()) {
            faults(fault -> true);
        } else {
            Table table = page.table("narrow", "Fault", "Target", ">Injected", ">Took effect");
            groups.groups()
                    .forEach(group -> table.row(
                            Markup.strong(group.kind()),
                            group.target(),
                            Units.count(group.injected()),
                            Units.count(group.effective())));
            Set<FaultRecord> notable = FaultGroups.notable(judgement);
            if (!notable.isEmpty()) page.leaf("h3", heading(notable));
            faults(notable::contains);
        }
    }

    private static String heading(Set<FaultRecord> notable) {
        return notable.stream().noneMatch(FaultRecord::effective)
                ? "Those without evidence, or never injected"
                : "The last before the violation"
                        + (notable.stream().allMatch(FaultRecord::effective) ? "" : ", and those without evidence");
    }

    private void faults(Predicate<FaultRecord> shown) {
        Table table = page.table("", ">#", "Fault", "Target", ">Injected", ">Lasted", "Took effect", "Evidence");
        int number = 0;
        for (FaultRecord fault : judgement.faults()) {
            number++;
            if (!shown.test(fault)) continue;
            String effect = fault.effective() ? "✓ yes" : fault.missed() ? "missed (optional)" : "✗ not seen";
            table.row(
                    number,
                    kind(fault),
                    String.join(", ", fault.target()),
                    times(fault),
                    Markup.of("span", effect, "class", fault.effective() ? "badge valid" : "badge unknown"),
                    fault.evidence().isEmpty() ? "none" : new Markup().list("evidence", fault.evidence()));
        }
    }

    private static Stream<String> times(FaultRecord fault) {
        return fault.neverInjected()
                ? Stream.of("never", "")
                : Stream.of(
                        Units.moment(fault.effectNanos()),
                        fault.healedNanos() == null
                                ? "never healed"
                                : Units.duration(fault.healedNanos() - fault.effectNanos()));
    }

    private static Markup kind(FaultRecord fault) {
        Markup cell = Markup.strong(fault.kind());
        if (fault.when() != null) cell.empty("br").span("muted", "when: " + fault.when());
        fault.parameters()
                .forEach((name, value) ->
                        cell.empty("br").span("muted", RunFacts.label(name) + ": " + RunFacts.text(value)));
        return cell;
    }
}
