package io.minos.scenarios.draw;

import io.minos.scenarios.scenario.Scenario;

/**
 * What a seed has drawn.
 *
 * @param text an ordinary scenario file, which {@code minos run} reads as {@code scenario}
 */
public record DrawnScenario(String text, Scenario scenario) {}
