package io.minos.scenarios.hunt.draw;

import io.minos.scenarios.scenario.Scenario;
import java.util.Optional;

/**
 * What a seed has drawn.
 *
 * @param text an ordinary scenario file, which {@code minos run} reads as {@code scenario}
 * @param profile the name of the kind of run; empty if the scenario was not drawn from a profile
 */
public record DrawnScenario(String text, Scenario scenario, Optional<String> profile) {}
