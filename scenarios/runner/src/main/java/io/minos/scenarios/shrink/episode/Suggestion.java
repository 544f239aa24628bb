package io.minos.scenarios.shrink.episode;

import io.minos.scenarios.scenario.section.Episode;

/**
 * An episode that may bring a violation about.
 *
 * @param origin where it comes from, in a few words
 * @param chance a guess that it can fail at all
 */
public record Suggestion(String origin, Episode episode, double chance) {}
