package io.minos.reports.episode;

import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Units;
import java.util.Map;
import java.util.stream.Stream;

/** Lists the episodes of a run, each with its faults and signs in the order in which they came. */
public record EpisodesSection(Markup page, Judgement judgement) {
    public void write() {
        page.open("div", "class", "scroll").open("table").open("thead").open("tr");
        Stream.of("#", "Episode", "What happened", "Outcome").forEach(title -> page.leaf("th", title, "scope", "col"));
        page.close().close().open("tbody");
        for (PlayedEpisode episode : PlayedEpisode.in(judgement.run())) {
            page.open("tr").leaf("td", episode.number()).open("td").leaf("strong", episode.name()).close();
            page.open("td").open("ul", "class", "evidence");
            events(episode).forEach(event -> page.leaf("li", Units.moment(event.getKey()) + ": " + event.getValue()));
            page.close().close().leaf("td", outcome(episode)).close();
        }
        page.close().close().close();
    }

    private Stream<Map.Entry<Long, String>> events(PlayedEpisode episode) {
        return Stream.concat(
                episode.signs().stream().map(sign ->
                        Map.entry(sign.nanos(), sign.node() + " is " + sign.state() + " (" + sign.sign() + ")")),
                judgement.faults().stream().filter(fault -> !fault.neverInjected()
                        && fault.injectedNanos() >= episode.beganNanos() && fault.injectedNanos() < episode.endedNanos())
                        .map(fault -> Map.entry(fault.injectedNanos(), fault.kind() + " of "
                                + String.join(", ", fault.target()) + (fault.effective() ? "" : ", without effect"))))
                .sorted(Map.Entry.comparingByKey());
    }

    private static String outcome(PlayedEpisode episode) {
        return (episode.missed().isEmpty() ? "" : "Not completed: " + episode.missed() + ". ")
                + (episode.recovered() ? "Recovered by " + Units.moment(episode.endedNanos()) + "."
                        : "No recovery was seen.");
    }
}
