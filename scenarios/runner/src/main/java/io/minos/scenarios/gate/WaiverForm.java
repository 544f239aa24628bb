package io.minos.scenarios.gate;

import io.minos.checker.verdict.Fingerprint;
import io.minos.format.FileValue;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.ValueType;
import io.minos.reports.finding.Baseline;
import io.minos.reports.gate.Doubt;
import io.minos.reports.gate.Policy.Waiver;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Declares a waiver of a policy. */
public final class WaiverForm {
    private static final ValueType<String> SAID = Types.TEXT.check(text -> !text.isBlank(), "is missing");

    public static final Section<Mapping> SECTION = Section.of("waiver");
    private static final Key<String> FINDING = SECTION.key(
            "finding",
            SAID,
            "The waiver covers the [finding of this name](results.md#names-of-findings). Give this key, `fingerprint`"
                    + " or `doubt`.");
    private static final Key<List<String>> WITH = SECTION.key(
                    "with",
                    Types.list(Types.TEXT),
                    "The waiver also covers these facts and consequences of the `finding`, as an entry of a"
                            + " [baseline](results.md#baselines) does.")
            .orElse(List.of());
    private static final Key<Fingerprint> FINGERPRINT = SECTION.key(
            "fingerprint",
            Types.parsed("text", "check/operation/what, as reports have it", Fingerprint::of, Fingerprint::toString),
            "The waiver covers only the violations with this check, operation and kind, such as `set/read/lost`.");
    private static final Key<String> DOUBT = SECTION.key(
            "doubt",
            Types.choice(Stream.of(Doubt.values()).map(Doubt::text).toArray(String[]::new)),
            "The waiver covers the [doubt of this name](#doubts).");
    private static final Key<String> REASON = SECTION.key(
                    "reason", SAID, "This text says why the build may ship all the same.")
            .required();
    private static final Key<String> OWNER = SECTION.key("owner", SAID, "This person or team answers for the waiver.")
            .required();
    private static final Key<LocalDate> UNTIL = SECTION.key(
                    "until", Types.DAY, "The waiver holds through this day, such as `2030-06-30`.")
            .required();
    private static final Key<String> MATCHING = SECTION.key(
            "matching",
            SAID,
            "With `fingerprint`, the waiver covers only the violations whose summary contains this text.");

    private WaiverForm() {}

    /** @param requireCheck refuses a name that no check has */
    static Waiver read(Mapping waiver, BiConsumer<FileValue, String> requireCheck) {
        if (waiver.has(DOUBT)) {
            waiver.refuse(
                    List.of(FINDING, WITH, FINGERPRINT, MATCHING), "does not go with doubt; remove one of the two");
        } else if (waiver.has(FINDING)) {
            waiver.refuse(List.of(FINGERPRINT, MATCHING), "does not go with finding; remove one of the two");
        } else if (waiver.has(WITH)) {
            throw waiver.wrong(WITH, "lists the consequences of a finding, so the waiver needs the field finding");
        }
        Optional<Fingerprint> fingerprint = waiver.find(FINGERPRINT);
        fingerprint.ifPresent(named -> requireCheck.accept(waiver.at(FINGERPRINT), named.promise()));
        String finding = fingerprint.isPresent() || waiver.has(DOUBT) ? "" : waiver.get(FINDING);
        String reason = waiver.get(REASON);
        String owner = waiver.get(OWNER);
        if (reason.equals("WHY") || owner.equals("WHO")) {
            throw waiver.wrong(OWNER, "and the reason must be filled in, in place of WHO and WHY");
        }
        LocalDate until = waiver.get(UNTIL);
        if (waiver.has(DOUBT)) {
            return Waiver.of(Doubt.of(waiver.get(DOUBT)), reason, owner, until);
        }
        String matching = waiver.has(MATCHING) ? waiver.get(MATCHING) : "";
        return fingerprint
                .map(named -> new Waiver(named, reason, owner, until, matching))
                .orElseGet(() -> Waiver.of(
                        new Baseline.Accepted(finding, "", waiver.get(WITH), reason, until.toString()), owner));
    }
}
