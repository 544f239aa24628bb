package io.minos.checker.check.facts;

/**
 * One place in an order that a search has found.
 *
 * @param step the position of an operation among those that the search was given
 * @param isLoss whether the operation is undone here, after it has taken effect at an earlier place
 */
public record OrderedStep(int step, boolean isLoss) {}
