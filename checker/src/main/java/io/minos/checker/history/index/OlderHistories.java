package io.minos.checker.history.index;

import static io.minos.checker.history.index.FaultTrait.ADDS_NODE;
import static io.minos.checker.history.index.FaultTrait.CHANGES_MEMBERS;
import static io.minos.checker.history.index.FaultTrait.CHANGES_VERSION;
import static io.minos.checker.history.index.FaultTrait.CONDITIONAL;
import static io.minos.checker.history.index.FaultTrait.CORRUPTS_FILES;
import static io.minos.checker.history.index.FaultTrait.CRASHES;
import static io.minos.checker.history.index.FaultTrait.CUTS_LINKS;
import static io.minos.checker.history.index.FaultTrait.DAMAGES_CHOSEN_FILES;
import static io.minos.checker.history.index.FaultTrait.DAMAGES_FILES;
import static io.minos.checker.history.index.FaultTrait.ENDS_PROCESS;
import static io.minos.checker.history.index.FaultTrait.ERASES_FILES;
import static io.minos.checker.history.index.FaultTrait.FAILS_DISK;
import static io.minos.checker.history.index.FaultTrait.FILLS_DISK;
import static io.minos.checker.history.index.FaultTrait.LEAVES_DAMAGE;
import static io.minos.checker.history.index.FaultTrait.LOSES_UNSYNCED_DATA;
import static io.minos.checker.history.index.FaultTrait.RUNS_COMMAND;
import static io.minos.checker.history.index.FaultTrait.SETS_FAILPOINT;
import static io.minos.checker.history.index.FaultTrait.SKEWS_CLOCK;
import static io.minos.checker.history.index.FaultTrait.STALLS;
import static io.minos.checker.history.index.FaultTrait.WRITE_PROTECTS_DISK;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the typed fields for events that were written without them. No other class reads a sentence of a history or
 * knows a kind of fault by its name. The tables describe what earlier versions wrote, so a new kind needs no line here.
 */
public final class OlderHistories {

    private static final Pattern EXIT = Pattern.compile("(unexpected|wanted), exit status (\\d{1,9})");
    private static final Pattern DROPPED = Pattern.compile("(?:It lost |; )(?:a part of )?the (creation|rename|removal"
            + "|write|resize) (?:of|to) ([^\\s,]+)(?: to ([^\\s,]+))?(?: \\(bytes (\\d{1,18}))?");

    private OlderHistories() {}

    /** Returns whether a run from before closing records broke off before it began to stop its nodes. */
    static boolean isUnfinished(History history) {
        List<Event> trials = history.notes(F.MEMBER_TRIAL);
        boolean isOwnRun = history.run().has("version")
                && history.run().has("command")
                && history.phaseIndex("setup").isPresent();
        if (!isOwnRun
                && (trials.isEmpty() || !hasFailed(trials.get(trials.size() - 1).value()))) return false;
        long done = history.phaseIndex("done").orElse(Long.MAX_VALUE);
        // Only the trials of members come between that phase and the stop.
        boolean hasTrials = !trials.isEmpty()
                || (history.run().path(RunHeader.HIDDEN_COPIES).asBoolean()
                        && !history.notes(F.NODE_STATE).isEmpty()
                        && !RunHeader.isCrashState(history));
        return done == Long.MAX_VALUE
                || (hasTrials
                        && Stream.of(F.NODE_STATE, F.BUILD, F.SEGMENT_END)
                                .flatMap(f -> history.notes(f).stream())
                                .noneMatch(note -> note.index() > done));
    }

    private static boolean hasFailed(@Nullable JsonNode trial) {
        return trial != null
                && trial.path("guaranteed").asBoolean()
                && !trial.path("committed").asBoolean(true);
    }

    static Optional<ExitFacts> exit(JsonNode state) {
        return Optional.of(EXIT.matcher(state.path("detail").asText()))
                .filter(Matcher::matches)
                .map(exit -> ExitFacts.of(exit.group(1).equals("wanted"), Integer.parseInt(exit.group(2))));
    }

    static boolean isRemote(String hosts) {
        return !hosts.isEmpty() && !hosts.contains(": a network namespace, ");
    }

    /** Returns what a fault of an earlier version would have stated. */
    public static FaultFacts fault(String kind, Map<String, ?> parameters) {
        Set<FaultTrait> traits = EnumSet.noneOf(FaultTrait.class);
        traits.addAll(traits(kind));
        if (traits.contains(DAMAGES_FILES)) {
            if (parameters.containsKey("files")) traits.add(DAMAGES_CHOSEN_FILES);
            if ("true".equals(String.valueOf(parameters.get("stays")))) traits.add(LEAVES_DAMAGE);
        }
        List<String> amountsTo = traits.contains(CONDITIONAL) ? ioPointKinds(parameters) : List.of();
        amountsTo.forEach(other -> traits.addAll(traits(other)));
        if (traits.contains(CONDITIONAL)) traits.remove(CRASHES);
        return new FaultFacts(traits, amountsTo);
    }

    private static Set<FaultTrait> traits(String kind) {
        return switch (kind) {
            case "kill" -> Set.of(ENDS_PROCESS, CRASHES);
            case "power-cut" -> Set.of(ENDS_PROCESS, CRASHES, LOSES_UNSYNCED_DATA);
            case "rolling-restart" -> Set.of(ENDS_PROCESS);
            case "upgrade" -> Set.of(ENDS_PROCESS, CHANGES_VERSION);
            case "bit-flip" -> Set.of(ENDS_PROCESS, DAMAGES_FILES, CORRUPTS_FILES);
            case "wipe" -> Set.of(ENDS_PROCESS, DAMAGES_FILES, ERASES_FILES);
            case "torn-end", "roll-back" -> Set.of(ENDS_PROCESS, DAMAGES_FILES);
            case "disk-full" -> Set.of(FILLS_DISK);
            case "disk-error" -> Set.of(FAILS_DISK);
            case "read-only-disk" -> Set.of(WRITE_PROTECTS_DISK);
            case "partition",
                    "partition-one-way",
                    "latency",
                    "slow-link",
                    "reset",
                    "flapping",
                    "clog",
                    "loss",
                    "dns-failure" -> Set.of(CUTS_LINKS);
            case "member-replace", "member-remove" -> Set.of(ENDS_PROCESS, CHANGES_MEMBERS);
            case "member-add-learner" -> Set.of(CHANGES_MEMBERS, ADDS_NODE);
            case "clock-jump", "clock-drift" -> Set.of(SKEWS_CLOCK);
            case "pause", "stall-thread", "cpu-throttle", "slow-disk" -> Set.of(STALLS);
            case "failpoint" -> Set.of(SETS_FAILPOINT, STALLS);
            case "command" -> Set.of(RUNS_COMMAND);
            case "io-point" -> Set.of(CONDITIONAL);
            default -> Set.of();
        };
    }

    private static List<String> ioPointKinds(Map<String, ?> parameters) {
        List<String> kinds = switch (parameters.containsKey("action") ? "" + parameters.get("action") : "kill") {
            case "kill" -> List.of("kill");
            case "power-cut", "torn-write" -> List.of("power-cut");
            // The node is killed to heal a failed call.
            case "eio" -> List.of("disk-error", "kill");
            case "enospc" -> List.of("disk-full", "kill");
            case "delay" -> List.of("slow-disk");
            default -> List.of();
        };
        return "start".equals(parameters.get("during"))
                ? Stream.concat(kinds.stream(), Stream.of("kill")).distinct().toList()
                : kinds;
    }

    /** @param evidence an object with {@code what} and {@code detail}, or one string that has both */
    public static EvidenceFacts evidence(JsonNode evidence) {
        String[] line = evidence.asText().split(": ", 2);
        String detail = evidence.isTextual()
                ? line[line.length - 1]
                : evidence.path("detail").asText();
        return switch (evidence.isTextual() ? line[0] : evidence.path("what").asText()) {
            case "not-injected" -> EvidenceFacts.of(EvidenceKind.NOT_INJECTED);
            case "heal-failed" -> EvidenceFacts.healFailed(detail.replaceFirst("^heal: ", ""));
            case "heal-unconfirmed" -> EvidenceFacts.of(EvidenceKind.HEAL_UNCONFIRMED);
            case "remedy" -> EvidenceFacts.of(EvidenceKind.REMEDY);
            case "damage-stays" -> EvidenceFacts.of(EvidenceKind.DAMAGE_STAYS);
            case "restored" -> EvidenceFacts.of(EvidenceKind.BACKUP_RESTORED);
            case "backup-differs" -> EvidenceFacts.of(EvidenceKind.BACKUP_DIFFERS);
            case "system-call" -> systemCall(detail);
            case "disk" -> dropped(detail);
            default -> EvidenceFacts.NONE;
        };
    }

    /** The sentence has only the eight newest changes. */
    private static EvidenceFacts dropped(String detail) {
        String node = detail.split("[ :]", 2)[0];
        List<DroppedChange> changes = detail.endsWith("what was only written is gone")
                ? List.of(DroppedChange.unknown(node))
                : DROPPED.matcher(detail)
                        .results()
                        .map(found -> new DroppedChange(
                                node,
                                DroppedChange.Kind.named(found.group(1)),
                                found.group(2),
                                found.group(1).equals("rename") ? String.valueOf(found.group(3)) : "",
                                found.group(4) == null ? 0 : Long.parseLong(found.group(4)),
                                1))
                        .toList();
        return changes.isEmpty() ? EvidenceFacts.NONE : EvidenceFacts.dropped(node, changes);
    }

    private static EvidenceFacts systemCall(String detail) {
        String node = detail.matches("(?s)\\S+: .*") ? detail.substring(0, detail.indexOf(": ")) : "";
        Set<FaultTrait> traits = detail.contains(" failed with EIO ")
                ? Set.of(FAILS_DISK)
                : detail.contains(" failed with ENOSPC ") ? Set.of(FILLS_DISK) : Set.of();
        return new EvidenceFacts(EvidenceKind.SYSTEM_CALL, node, traits, "");
    }
}
