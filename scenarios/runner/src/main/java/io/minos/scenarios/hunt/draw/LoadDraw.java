package io.minos.scenarios.hunt.draw;

import io.minos.checker.history.F;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.section.Odds;
import io.minos.scenarios.scenario.section.StorePace;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The pace of a run's clients. */
record LoadDraw(double rate, int clients, Duration timeout, Duration compactEvery) {
    private static final long RATE_MIN = 60;
    private static final long STORM_RATE_MIN = 40;
    private static final long RATE_OF_SLOW_STORE = 15;
    /** What all clients of a run together may take to connect. */
    private static final long CONNECTING_MILLIS = 4_000;

    private static final long OPERATIONS_MIN = 800;
    private static final long TIMEOUT_MIN_MILLIS = 600;
    private static final long PATIENT_MILLIS = 4_000;
    private static final long TIMEOUT_MAX_MILLIS = 8_000;
    /** What a request may need on an idle machine. With TLS, each timeout also causes another handshake. */
    private static final long REQUEST_MILLIS = 300;

    private static final long REQUEST_WITH_TLS_MILLIS = 2_000;

    /** @param slowdown how many times slower the machine is than an idle one with two processors */
    static LoadDraw of(Dice dice, Setup setup, boolean tls, double slowdown, boolean storm, Dimensions dimensions) {
        Scenario given = setup.subject().scenario();
        if (given.cluster().isMaelstrom()) {
            return new LoadDraw(given.rate(), given.concurrency(), given.timeout(), Duration.ZERO);
        }
        // A node that starts slowly takes several times as long while the load uses all processors.
        double cost = slowdown * (1 + setup.subject().startMillis() / 1_000.0);
        StorePace pace = setup.subject().pace();
        double drawn = setup.light()
                ? dice.scaled(15, 45)
                : storm && setup.isReplicated()
                        ? Math.max(STORM_RATE_MIN, Math.round(dimensions.rateFactor() * dice.scaled(55, 110) / cost))
                        : Math.max(RATE_MIN, Math.round(dice.scaled(80, setup.hasLargeValues() ? 200 : 300) / cost));
        double rate =
                pace.throughput() == 0 ? drawn : Math.min(drawn, Math.max(RATE_OF_SLOW_STORE, pace.throughput() / 2));
        long affordable = Math.max(2L * setup.nodes(), CONNECTING_MILLIS / Math.max(1, pace.connectMillis()));
        int clients = (int) Math.min(
                        affordable, storm ? Math.max(2, setup.nodes()) * dice.scaled(6, 12) : dice.scaled(10, 48))
                + WorkloadDraw.waitingClients(setup.workloads());
        // Only a client that waits for longer than an outage lasts sees what a deposed leader answers late.
        long patience = storm
                ? Math.min(PATIENT_MILLIS, dice.oneOf(5, 8) * setup.electionMillis())
                : dice.scaled(
                        TIMEOUT_MIN_MILLIS, dice.chance(Odds.RUN_WITH_IMPATIENT_CLIENTS) ? 1_200 : PATIENT_MILLIS);
        long needed = Math.round(cost * (tls ? REQUEST_WITH_TLS_MILLIS : REQUEST_MILLIS))
                + 2 * pace.connectMillis(); // A client that has given up connects again.
        boolean compacts = dice.chance(Odds.RUN_COMPACTS) && setup.offer().supports(F.COMPACT);
        return new LoadDraw(
                rate,
                clients,
                Duration.ofMillis(Math.min(TIMEOUT_MAX_MILLIS, Math.max(patience, needed))),
                Duration.ofMillis(compacts ? dice.scaled(200, 6_000) : 0));
    }

    /** Returns how long the load must last for its checks to have their evidence, given what its faults need. */
    Duration duration(FaultDraw faults, Setup setup) {
        boolean needsMany = WorkloadDraw.forLightLoad(setup.workloads()).size()
                < setup.workloads().size();
        long seconds = needsMany ? (long) Math.ceil(OPERATIONS_MIN / rate) : 0;
        return Collections.max(List.of(
                faults.load(), Duration.ofSeconds(seconds - faults.episodes().size())));
    }
}
