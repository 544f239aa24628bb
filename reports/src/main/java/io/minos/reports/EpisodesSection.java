package io.minos.reports;

import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Table;
import io.minos.reports.plot.Units;
import java.util.Map;
import java.util.stream.Stream;

/** Lists the episodes of a run, each with its faults and signs in the order in which they came. */
record EpisodesSection(Markup page, Judgement judgement) {
    void write() {
        Table table = page.table("", "#", "Episode", "What happened", "Outcome");
        for (PlayedEpisode episode : PlayedEpisode.in(judgement.run())) {
            table.row(
                    episode.number(),
                    Markup.strong(episode.name()),
                    new Markup()
                            .list(
                                    "evidence",
                                    events(episode)
                                            .map(event -> Units.moment(event.getKey()) + ": " + event.getValue())
                                            .toList()),
                    outcome(episode));
        }
    }

    private Stream<Map.Entry<Long, String>> events(PlayedEpisode episode) {
        return Stream.concat(
                        episode.signs().stream()
                                .map(sign -> Map.entry(
                                        sign.nanos(), sign.node() + " is " + sign.state() + " (" + sign.sign() + ")")),
                        judgement.faults().stream()
                                .filter(fault -> !fault.neverInjected()
                                        && fault.injectedNanos() >= episode.beganNanos()
                                        && fault.injectedNanos() < episode.endedNanos())
                                .map(fault -> Map.entry(
                                        fault.injectedNanos(),
                                        fault.kind() + " of " + String.join(", ", fault.target())
                                                + (fault.effective() ? "" : ", without effect"))))
                .sorted(Map.Entry.comparingByKey());
    }

    private static String outcome(PlayedEpisode episode) {
        return (episode.missed().isEmpty() ? "" : "Not completed: " + episode.missed() + ". ")
                + (episode.recovered()
                        ? "Recovered by " + Units.moment(episode.endedNanos()) + "."
                        : "No recovery was seen.");
    }
}
