package io.minos.checker.model.named;

import io.minos.checker.history.imported.Format;
import io.minos.checker.history.imported.HistoryFile;
import io.minos.checker.history.imported.Refusals;
import io.minos.checker.model.AppendRegister;
import io.minos.checker.model.Register;
import io.minos.checker.model.Span;
import java.util.List;
import java.util.Map;

/** Reads the two forms in which Porcupine's tests have their histories, for an engine to search. */
public final class PorcupineFiles {
    public static final Register REGISTER = new Register("r");

    private PorcupineFiles() {}

    /** Returns the spans of a Jepsen log of one compare-and-set register, which a failed cas has looked at. */
    public static List<Span<Register.Action>> registerLog(List<String> lines) {
        return Registers.CAS_REGISTER
                .spans(HistoryFile.read(lines, Format.JEPSEN_LOG), Refusals.byDefault(Format.JEPSEN_LOG))
                .values()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the spans of each key of an EDN history of get, put and append. */
    public static Map<String, List<Span<AppendRegister.Action>>> keyValues(List<String> lines) {
        return Registers.KV.spans(HistoryFile.read(lines, Format.EDN), Refusals.of(Format.EDN.refused()));
    }
}
