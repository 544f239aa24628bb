package io.minos.checker.measure.evidence;

import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.PlayedRound;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.measure.plan.PlannedLoad;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.verdict.Judgement.FaultRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the optional episodes and faults without which a run has not tested what it is for. In any run, some may miss,
 * but not all. A regression test is what remained when everything that its bug did not need was removed, so each of
 * its episodes and each kind of its faults must come about at least once. Only a storm's kinds are left to chance.
 */
final class OptionalParts {
    /** The fact of a run whose scenario says how often it failed before a fix. */
    private static final String REPEAT_RATE = "repeatRate";

    private final History history;
    private final List<PlayedEpisode> episodes;
    private final List<FaultRecord> faults;

    OptionalParts(History history) {
        this.history = history;
        episodes = PlayedEpisode.of(history);
        EventIndex index = EventIndex.of(history);
        faults = Stream.concat(index.records().stream(), index.neverInjected().stream())
                .toList();
    }

    /**
     * Returns a sentence for each part that is missing.
     *
     * @param skipped the kinds of fault that the cluster cannot have; empty if there are none
     */
    List<String> doubts(String skipped) {
        // A sweep's faults only make the store work on its files. It must reach its crash point instead.
        if (history.run().has(REPEAT_RATE)
                && !history.run().path(RunHeader.SWEEPS).asBoolean()) {
            return ofRegression(skipped);
        }
        boolean hadOtherFault = faults.stream().anyMatch(fault -> fault.effective() && !isOfEpisode(fault));
        return hadOtherFault
                ? List.of()
                : neverCompleted("no episode was completed", episodes).stream().toList();
    }

    private List<String> ofRegression(String skipped) {
        List<String> doubts = new ArrayList<>();
        episodes.stream()
                .collect(Collectors.groupingBy(PlayedEpisode::number, TreeMap::new, Collectors.toList()))
                .forEach((number, tries) -> neverCompleted(
                                "episode " + number + " of this regression test was never" + " completed", tries)
                        .ifPresent(doubts::add));
        if (episodes.size() < PlannedLoad.of(history).map(PlannedLoad::episodes).orElse(0L)) {
            doubts.add("the load ended before all episodes of this regression test had their turn");
        }
        List<PlayedRound> storms = PlayedRound.ofStorm(history);
        Map<String, Boolean> tookEffect = faults.stream()
                .filter(fault -> !isOfEpisode(fault))
                .filter(fault -> storms.stream().noneMatch(one -> began(fault, one.beganNanos(), one.endedNanos())))
                .collect(Collectors.toMap(FaultRecord::kind, FaultRecord::effective, Boolean::logicalOr, TreeMap::new));
        tookEffect.forEach((kind, effective) -> {
            if (!effective) doubts.add("no " + kind + " of this regression test took effect");
        });
        if (!skipped.isEmpty()) {
            doubts.add("this regression test needs " + skipped + ", which this cluster cannot have");
        }
        return doubts;
    }

    /** Says why the last try missed, unless one was completed. A required episode that misses is reported anyway. */
    private Optional<String> neverCompleted(String what, List<PlayedEpisode> tries) {
        if (tries.stream().noneMatch(PlayedEpisode::optional)
                || tries.stream().anyMatch(one -> whyMissed(one).isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(
                what + " in " + Quantity.of(tries.size(), "attempt") + ": " + whyMissed(tries.get(tries.size() - 1)));
    }

    /** An optional episode goes on after a fault without effect, so its own record does not tell of that. */
    private String whyMissed(PlayedEpisode episode) {
        if (!episode.missed().isEmpty()) {
            return episode.missed();
        }
        return faults.stream()
                .filter(fault -> !fault.effective() && belongsTo(fault, episode))
                .findFirst()
                .map(fault -> "fault " + fault.describe() + " had no effect")
                .orElse("");
    }

    private boolean isOfEpisode(FaultRecord fault) {
        return episodes.stream().anyMatch(episode -> belongsTo(fault, episode));
    }

    private static boolean belongsTo(FaultRecord fault, PlayedEpisode episode) {
        return began(fault, episode.beganNanos(), episode.endedNanos());
    }

    private static boolean began(FaultRecord fault, long fromNanos, long toNanos) {
        return fromNanos <= fault.injectedNanos() && fault.injectedNanos() <= toNanos;
    }
}
