package io.minos.reports.finding;

import io.minos.checker.finding.relaxation.Relaxation;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.KnownBug;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One bug, as one run shows it.
 *
 * @param id the name of the known bug, or else the cause
 * @param store the name of the store, without a version; empty if the run names none
 * @param symptoms at least one: the gravest, and then its consequences
 */
@com.fasterxml.jackson.annotation.JsonInclude(com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL)
public record RunFinding(String id, String store, @Nullable KnownBug knownBug, List<Sign> symptoms) {

    /** This joins a cause with an operation, to form a fact. */
    static final String IN = " in ";
    /** This joins a crash with the file whose lost data has caused it. */
    static final String LOST_FROM = ", with data lost from ";

    /** Returns whether two ids are equal, or are of the same crash, and only one of them names a file. */
    public static boolean mayBeSame(String id, String other) {
        return id.equals(other) || addsFile(id, other) || addsFile(other, id);
    }

    /** Returns whether an id is that of the other crash with the name of a file. */
    static boolean addsFile(String id, String other) {
        return id.startsWith(other + LOST_FROM);
    }

    /**
     * The anomalies of a finding that have one cause and one fingerprint.
     *
     * @param title a clause that says what the store did
     * @param summary the summary of the best example
     * @param withoutFault whether one of the anomalies was seen before the run's first fault
     * @param facts such as "lost-write after restart", the most likely first; a baseline must list one of them. A
     *     crash, a known bug and an older result have none.
     * @param olderNames what older baselines call the cause
     * @param olderFinding the finding under which older baselines list the symptom; empty if that is not known
     * @param explanations the sets of facts that make the history legal, if the cause is a relaxation that it needs
     * @param unrecognized for a known bug, the findings that this symptom was before a profile described the bug
     */
    public record Sign(
            String cause,
            String fingerprint,
            String title,
            String summary,
            boolean withoutFault,
            List<String> facts,
            List<String> olderNames,
            String olderFinding,
            List<List<String>> explanations,
            List<RunFinding> unrecognized) {
        public Sign {
            facts = facts == null ? List.of() : List.copyOf(facts);
            olderNames = olderNames == null ? List.of() : List.copyOf(olderNames);
            explanations = explanations == null ? List.of() : List.copyOf(explanations);
            unrecognized = unrecognized == null ? List.of() : List.copyOf(unrecognized);
            olderFinding = Objects.requireNonNullElse(olderFinding, "");
        }

        public Sign(String cause, String fingerprint, String title, String summary, boolean withoutFault) {
            this(cause, fingerprint, title, summary, withoutFault, List.of(), List.of(), "", List.of(), List.of());
        }

        /** Returns what an entry without facts must list to accept this symptom. */
        String label() {
            return cause + (withoutFault ? Relaxation.WITHOUT_FAULT : "");
        }

        String fact() {
            return Stream.concat(needs().stream(), facts.stream()).findFirst().orElse(label());
        }

        /** Returns in how many ways a baseline with facts can accept it. */
        int choices() {
            return !needs().isEmpty() ? explanations.size() : facts.isEmpty() ? Integer.MAX_VALUE : facts.size();
        }

        /** Returns the facts of its own relaxation in the explanation that has named it. */
        List<String> needs() {
            return explanations.stream()
                    .limit(1)
                    .flatMap(List::stream)
                    .filter(one -> causeIn(one).equals(cause))
                    .toList();
        }

        /** Returns what an entry with facts must list for a symptom that has none. */
        String inCheck() {
            return cause + IN + Fingerprint.of(fingerprint).promise();
        }

        List<String> names() {
            return needs().isEmpty()
                    ? Stream.concat(Stream.of(cause), olderNames.stream()).toList()
                    : olderNames;
        }
    }

    public RunFinding {
        symptoms = List.copyOf(symptoms);
        if (id == null || store == null || symptoms.isEmpty()) {
            throw new IllegalArgumentException("a finding needs an id, a store and a symptom");
        }
    }

    /** Returns a finding of which only the fingerprint was stored. */
    public static RunFinding ofFingerprint(String store, Fingerprint fingerprint, String summary) {
        String anomaly = fingerprint.promise() + "/" + fingerprint.what();
        String cause = CauseRule.of(anomaly).name();
        return new RunFinding(
                cause,
                store,
                null,
                List.of(new Sign(
                        cause,
                        fingerprint.toString(),
                        "the check " + fingerprint.promise() + " fails",
                        summary,
                        false)));
    }

    static String causeIn(String fact) {
        return fact.replaceFirst("(" + Relaxation.AFTER + "|" + IN + "|" + Relaxation.WITHOUT_FAULT + ").*", "");
    }

    /** Returns the id without a fact, as a baseline's entry has it. */
    String name() {
        return knownBug == null && id.equals(symptoms.get(0).fact())
                ? symptoms.get(0).cause()
                : id;
    }

    /** Returns the id, and the ids that this bug can have in other runs or had in older versions of Minos. */
    public List<String> aliases() {
        Sign head = symptoms.get(0);
        return knownBug != null
                ? List.of(id)
                : Stream.of(
                                Stream.of(id),
                                head.names().stream(),
                                head.needs().stream(),
                                head.facts().stream().filter(fact -> fact.startsWith(head.cause())))
                        .flatMap(all -> all)
                        .toList();
    }

    /** Returns whether a finding of another run needs the same relaxation, or has the same crash or other cause. */
    public boolean recursAs(RunFinding other) {
        Sign head = symptoms.get(0);
        if (knownBug != null || other.knownBug != null) return id.equals(other.id);
        // If a search has named only one of the two, their names need not agree.
        return other.symptoms.stream()
                        .anyMatch(sign -> sign.cause().equals(head.cause())
                                || (sign.needs().isEmpty() != head.needs().isEmpty()
                                        && sign.fingerprint().equals(head.fingerprint())))
                || other.aliases().contains(id);
    }

    /** Returns whether the bug of a finding in another run would explain this finding's history too, all by itself. */
    public boolean mayBe(RunFinding other) {
        return knownBug == null
                && other.knownBug == null
                && symptoms.get(0).explanations().stream()
                        .anyMatch(facts -> causesIn(facts)
                                .equals(List.of(other.symptoms.get(0).cause())));
    }

    /** Returns whether the finding can have arisen after this family of faults, for all that its history says. */
    public boolean mayFollow(String family) {
        Sign head = symptoms.get(0);
        List<String> facts = head.needs().isEmpty()
                ? head.facts()
                : head.explanations().stream()
                        .flatMap(List::stream)
                        .filter(fact -> causeIn(fact).equals(head.cause()))
                        .toList();
        return facts.isEmpty() || facts.stream().anyMatch(fact -> fact.contains(Relaxation.AFTER + family));
    }

    /** Returns whether the finding needs this fact of a baseline, and no other family of faults would do as well. */
    boolean pinsDown(String fact) {
        return symptoms.stream()
                .anyMatch(sign -> sign.needs().contains(fact)
                        && sign.explanations().stream()
                                .filter(other -> causesIn(other)
                                        .equals(causesIn(sign.explanations().get(0))))
                                .allMatch(other -> other.contains(fact)));
    }

    /** Returns the facts that a baseline would list for it, although another family of faults would do as well. */
    Stream<String> guesses() {
        return symptoms.stream()
                .flatMap(sign -> sign.needs().stream())
                .filter(fact -> !pinsDown(fact))
                .distinct();
    }

    private static List<String> causesIn(List<String> facts) {
        return facts.stream().map(RunFinding::causeIn).distinct().toList();
    }

    /** Returns a clause that says what the store did, such as "an acknowledged write is lost". */
    public String title() {
        return knownBug == null ? symptoms.get(0).title() : knownBug.what();
    }

    /** Returns the summary of the best example. */
    public String summary() {
        return symptoms.get(0).summary();
    }

    public List<String> fingerprints() {
        return symptoms.stream().map(Sign::fingerprint).distinct().toList();
    }
}
