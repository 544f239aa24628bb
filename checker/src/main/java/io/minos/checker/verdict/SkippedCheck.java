package io.minos.checker.verdict;

/** A check that could not look at what it is about. It neither passes nor fails, and a gate does not count it. */
public record SkippedCheck(String check, String reason) {}
