package io.minos.scenarios.shrink;

import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.nemesis.fault.FaultKind;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what a fault did, for somebody who does not know the kinds of faults. */
final class FaultWords {
    private static final String SYSTEM_CALL = "system-call: ";

    private FaultWords() {}

    /** Returns a sentence about the injection; {@code who} names the targets. */
    static String injected(FaultRecord fault, String who) {
        String is = fault.target().size() > 1 ? " are " : " is ";
        boolean byLinks = fault.parameters().containsKey("groups") || fault.parameters().containsKey("links");
        String sentence = switch (byLinks ? "" : fault.kind()) {
            case "kill" -> who + is + "killed with SIGKILL";
            case "pause" -> who + is + "stopped with SIGSTOP";
            case "partition" -> who + is + "cut off from the other nodes; clients still reach "
                    + (fault.target().size() > 1 ? "them" : "it");
            case "client-partition" -> who + is + "cut off from clients";
            case "partition-one-way" -> "All traffic " + ("in".equals(fault.parameters().get("direction"))
                    ? "from the other nodes to " + who : "from " + who + " to the other nodes") + " is dropped";
            case "power-cut" -> "The power of " + who + " is cut: the process ends, and what it had not synced is lost";
            default -> "";
        };
        if (!sentence.isEmpty()) {
            return sentence + ".";
        }
        Optional<String> hit = fault.evidence().stream().filter(line -> line.startsWith(SYSTEM_CALL)).findFirst();
        if (fault.kind().equals(FaultKind.IO_POINT.text()) && hit.isPresent()) {
            return "From now on the system calls of " + who + " are traced, until this happens: "
                    + DraftText.code(hit.get().substring(SYSTEM_CALL.length())) + ".";
        }
        String parameters = fault.parameters().entrySet().stream()
                .map(parameter -> DraftText.code(parameter.getKey() + "=" + parameter.getValue()))
                .collect(Collectors.joining(", "));
        return "The fault " + DraftText.code(fault.kind()) + (parameters.isEmpty() ? "" : " (" + parameters + ")")
                + " begins" + (byLinks || who.isEmpty() ? "" : ", with " + who + " as its target") + "."
                + Stream.of(FaultKind.values()).filter(kind -> kind.text().equals(fault.kind()))
                        .map(kind -> " " + DraftText.prose(kind.deed())).findFirst().orElse("");
    }

    static String healed(FaultRecord fault, String who) {
        String is = fault.target().size() > 1 ? " are " : " is ";
        return switch (fault.kind()) {
            case "kill", "power-cut" -> who + is + "started again on the same data directory.";
            case "pause" -> who + is + "continued with SIGCONT.";
            case "partition", "partition-one-way", "client-partition" -> "The network works again.";
            default -> "The fault " + DraftText.code(fault.kind()) + (who.isEmpty() ? "" : " of " + who) + " ends.";
        };
    }

    /** Returns a few words for a title, such as {@code the leader is paused}. */
    static String brief(FaultRecord fault, String role) {
        String is = fault.target().size() > 1 ? " are " : " is ";
        return switch (fault.kind()) {
            case "kill" -> role + is + "killed";
            case "pause" -> role + is + "paused";
            case "partition", "partition-one-way" -> role + is + "partitioned";
            default -> fault.kind().replace('-', ' ') + " on " + role;
        };
    }
}
