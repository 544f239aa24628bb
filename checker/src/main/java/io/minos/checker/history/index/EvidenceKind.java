package io.minos.checker.history.index;

import java.util.Locale;
import java.util.stream.Stream;

/** What a piece of a fault's evidence means to checks and reports. */
public enum EvidenceKind {
    /** It is only for people to read. */
    OTHER,
    /** The fault was recorded, but never reached a node. */
    NOT_INJECTED,
    /** The heal failed. */
    HEAL_FAILED,
    /** The fault still shows although its heal has succeeded. */
    HEAL_UNCONFIRMED,
    /** Its detail is a command line with which a person heals the fault. */
    REMEDY,
    /** A target has kept its damaged files after the heal. */
    DAMAGE_STAYS,
    /** A backup was restored and read. */
    BACKUP_RESTORED,
    /** A restored backup differs from the cluster. Only histories without {@code backup-contents} have it. */
    BACKUP_DIFFERS,
    /** It says what became of the system call that the fault waited for. */
    SYSTEM_CALL,
    /** The fault took effect, and stopped showing before its time was over. */
    ENDED_EARLY,
    /** A target's process listens at the IP address to which the fault has moved it. */
    AT_NEW_ADDRESS,
    /** The kernel has reclaimed memory in the node's own cgroup, and killed no process there. */
    MEMORY_RECLAIM,
    /** The kernel has killed a process in the node's own cgroup, for lack of memory. */
    OOM_KILL;

    /** Returns the name in a history, such as {@code heal-failed}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns {@link #OTHER} for a kind of a later version. */
    static EvidenceKind named(String text) {
        return Stream.of(values())
                .filter(kind -> kind.text().equals(text))
                .findFirst()
                .orElse(OTHER);
    }
}
