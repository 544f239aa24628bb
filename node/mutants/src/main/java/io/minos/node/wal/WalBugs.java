package io.minos.node.wal;

import io.minos.node.mutant.Bugs;
import io.minos.node.mutant.Plants;
import io.minos.node.raft.HardState;
import java.nio.ByteBuffer;

/** What goes wrong between a log and its disk. */
public final class WalBugs implements Bugs {
    @Plants(in = RecordCodec.class, method = "putHardState", bug = "a vote is sent, but never written: after a restart the member votes again")
    static void voteIsNotDurable(HardState state, ByteBuffer out) {
        out.putLong(state.term()).putLong(0).putLong(state.commit());
    }

    @Plants(in = RecordCodec.class, method = "crc", bug = "after a power cut the torn end of the log is taken for whole")
    static int tornTailIsAccepted(ByteBuffer bytes) {
        return 0;
    }
}
