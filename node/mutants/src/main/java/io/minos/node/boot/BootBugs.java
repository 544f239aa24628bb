package io.minos.node.boot;

import io.minos.node.mutant.Bugs;
import io.minos.node.mutant.Plants;
import java.util.Collection;

/** What goes wrong when a member starts. */
public final class BootBugs implements Bugs {
    @Plants(in = FirstStart.class, method = "decide", bug = "a member that lost its disk returns under its old id, and votes again in the same term")
    static FirstStart.Decision wipedMemberReturns(int members, Collection<FirstStart.Answer> answers, boolean patienceIsOver) {
        return FirstStart.Decision.BEGIN;
    }
}
