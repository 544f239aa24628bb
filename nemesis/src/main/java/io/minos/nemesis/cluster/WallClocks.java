package io.minos.nemesis.cluster;

import java.util.OptionalLong;

/** Reads the wall clocks that the nodes themselves show, which is the evidence of a clock fault. */
public interface WallClocks {

    /** Returns the node's time in seconds since 1970; empty if it does not answer within a second. */
    OptionalLong wallClock(String node);
}
