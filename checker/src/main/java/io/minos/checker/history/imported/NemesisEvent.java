package io.minos.checker.history.imported;

/**
 * An event of the nemesis in a history that another tool recorded. It is drawn and not judged.
 *
 * @param index of the last client event before it; -1 if there is none
 * @param nanos since the start; 0 if the history has no times
 * @param value as text
 */
public record NemesisEvent(long index, long nanos, String f, String value) {}
