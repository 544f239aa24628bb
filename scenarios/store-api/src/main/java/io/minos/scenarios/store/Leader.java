package io.minos.scenarios.store;

/**
 * The node that leads.
 *
 * @param term grows with every election
 */
public record Leader(String node, long term) {}
