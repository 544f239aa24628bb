package io.minos.scenarios.shrink;

import io.minos.checker.history.Event;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.RecordedFault.Observation;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.document.Markdown;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what a fault did, for somebody who does not know the kinds of faults. */
record FaultWords(EventIndex events) {
    private static final int EVIDENCE_MAX = 800;
    private static final Pattern NO_LOSS = Pattern.compile("\\S+ lost nothing");
    private static final Set<String> CRASHES = Set.of("kill", "power-cut", "torn-write");

    /** Returns a sentence about the injection; {@code who} names the targets. */
    String injected(FaultRecord fault, String who) {
        String is = fault.target().size() > 1 ? " are " : " is ";
        boolean byLinks = namedLinks(fault).isPresent();
        if (byLinks && fault.kind().equals("partition")) {
            return "The partition " + Markdown.code(namedLinks(fault).orElseThrow()) + " begins: no byte passes "
                    + (fault.parameters().containsKey("links") ? "on these links." : "between these groups.");
        }
        String sentence = switch (byLinks ? "" : fault.kind()) {
            case "kill" -> who + is + "killed with SIGKILL";
            case "pause" -> who + is + "stopped with SIGSTOP";
            case "partition" ->
                who + is + "cut off from the other nodes; clients still reach "
                        + (fault.target().size() > 1 ? "them" : "it");
            case "client-partition" -> who + is + "cut off from clients";
            case "partition-one-way" ->
                "All traffic "
                        + ("in".equals(fault.parameters().get("direction"))
                                ? "from the other nodes to " + who
                                : "from " + who + " to the other nodes")
                        + " is dropped";
            case "power-cut" -> "The power of " + who + " is cut: the process ends, and unsynced changes may be lost";
            case "disk-full" -> fault.parameters().isEmpty() ? "The disk of " + who + " is filled up" : "";
            default -> "";
        };
        if (!sentence.isEmpty()) {
            return sentence + ".";
        }
        Optional<String> hit = hit(fault);
        if (hit.isPresent()) {
            return "From now on the system calls of " + who + " are traced"
                    + (crashedAtCall(fault) || onlyRecords(fault) || fault.tookEffectNanos() != null
                            ? "."
                            : ", until this happens: " + Markdown.code(hit.get()) + ".");
        }
        String parameters = fault.parameters().entrySet().stream()
                .map(parameter -> Markdown.code(parameter.getKey() + "=" + parameter.getValue()))
                .collect(Collectors.joining(", "));
        return "The fault " + Markdown.code(fault.kind()) + (parameters.isEmpty() ? "" : " (" + parameters + ")")
                + " begins" + (byLinks || who.isEmpty() ? "" : ", with " + who + " as its target") + "."
                + Stream.of(FaultKind.values())
                        .filter(kind -> kind.text().equals(fault.kind()))
                        .map(kind -> " " + DraftText.prose(kind.deed()))
                        .findFirst()
                        .orElse("");
    }

    private static Optional<String> namedLinks(FaultRecord fault) {
        return Stream.of("links", "groups")
                .flatMap(name -> Stream.ofNullable(fault.parameters().get(name)))
                .map(String::valueOf)
                .findFirst();
    }

    /** Returns further sentences, each after a space: what the fault waited for, and what a power cut took. */
    String details(FaultRecord fault) {
        return events.fault(fault.id()).stream()
                .flatMap(known -> known.evidence().stream()
                        .filter(seen -> seen.what().equals("moment")
                                || (seen.what().equals("disk")
                                        && known.mayHave(FaultTrait.LOSES_UNSYNCED_DATA)
                                        && !NO_LOSS.matcher(seen.detail()).lookingAt())))
                .map(seen -> (seen.what().equals("moment") ? " Its timing: " : " The disk afterwards: ")
                        + Markdown.code(DraftText.cut(seen.detail(), EVIDENCE_MAX)) + ".")
                .collect(Collectors.joining());
    }

    /** Returns whether this is an {@code io-point} that leaves every call as it is. */
    static boolean onlyRecords(FaultRecord fault) {
        return fault.kind().equals(FaultKind.IO_POINT.text())
                && "record".equals(fault.parameters().get("action"));
    }

    /** Returns what an {@code io-point} did to which call; empty for other faults, and if it hit none. */
    Optional<String> hit(FaultRecord fault) {
        return calls(fault).map(Observation::detail).findFirst();
    }

    /** As {@link #hit(FaultRecord)}, on one of the fault's targets. */
    Optional<String> hit(FaultRecord fault, String node) {
        return calls(fault)
                .filter(call -> call.facts().node().equals(node))
                .map(Observation::detail)
                .findFirst();
    }

    /** What speaks against the fault comes first, as in its record. */
    private Stream<Observation> calls(FaultRecord fault) {
        return events.fault(fault.id()).stream()
                .flatMap(known -> known.evidence(EvidenceKind.SYSTEM_CALL).stream())
                .sorted(Comparator.comparing(call -> !call.against()));
    }

    /** Returns whether this is an {@code io-point} that ended the node's process. */
    boolean crashedAtCall(FaultRecord fault) {
        return fault.effective()
                && hit(fault).isPresent()
                && CRASHES.contains(String.valueOf(fault.parameters().getOrDefault("action", "kill")));
    }

    /** Returns whether the sentences about the fault say already that its node ends and starts. */
    boolean tellsOfRestart(FaultRecord fault) {
        return crashedAtCall(fault)
                || fault.kind().equals("kill")
                || fault.kind().equals("power-cut");
    }

    /** Returns a sentence if the note says that Minos stopped a node. */
    Optional<String> stop(Event note) {
        return events.exits().stream()
                .filter(exit -> exit.index() == note.index() && exit.isRequested())
                .findFirst()
                .map(exit -> exit.signal().equals("SIGKILL") ? " is killed with SIGKILL." : " is stopped.")
                .map(DraftText.prose(RunEvents.text(note, "node"))::concat);
    }

    String healed(FaultRecord fault, String who) {
        String is = fault.target().size() > 1 ? " are " : " is ";
        return switch (crashedAtCall(fault) ? "kill" : fault.kind()) {
            case "kill", "power-cut" -> who + is + "started again on the same data directory.";
            case "pause" -> who + is + "continued with SIGCONT.";
            case "partition", "partition-one-way", "client-partition" ->
                "The partition " + namedLinks(fault).map(Markdown::code).orElse("of " + who) + " ends.";
            case "disk-full" -> "The space on " + who + " is freed.";
            default -> "The fault " + Markdown.code(fault.kind()) + (who.isEmpty() ? "" : " of " + who) + " ends.";
        };
    }

    /** Returns a few words for a title, such as {@code the leader is paused}. */
    String brief(FaultRecord fault, String role) {
        if (crashedAtCall(fault)) {
            Object call = fault.parameters().get("call");
            return "a crash of " + role + " at " + (call == null ? "a system call" : call);
        }
        String is = fault.target().size() > 1 ? " are " : " is ";
        if (onlyRecords(fault)) {
            return role + is + ("start".equals(fault.parameters().get("during")) ? "killed" : "traced");
        }
        return switch (fault.kind()) {
            case "kill" -> role + is + "killed";
            case "pause" -> role + is + "paused";
            case "partition", "partition-one-way" -> role + is + "partitioned";
            case "power-cut" -> "a power cut of " + role;
            case "disk-full" -> "a full disk on " + role;
            case "clog" -> "the links of " + role + " are clogged";
            default -> noun(fault.kind()) + " on " + role;
        };
    }

    /** Returns a noun for a title that names several faults, such as {@code a power cut}. */
    static String noun(String kind) {
        return switch (kind) {
            case "kill" -> "a kill";
            case "pause" -> "a pause";
            case "partition" -> "a partition";
            case "power-cut" -> "a power cut";
            case "disk-full" -> "a full disk";
            case "partition-one-way" -> "a one-way partition";
            case "clog" -> "a clogged link";
            case "latency" -> "latency";
            case "reset" -> "a reset connection";
            default -> "the fault " + kind;
        };
    }
}
