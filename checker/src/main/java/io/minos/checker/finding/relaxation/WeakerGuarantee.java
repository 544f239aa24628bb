package io.minos.checker.finding.relaxation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Linearizability with some relaxations, each after some families of faults or {@link #ALWAYS}. */
record WeakerGuarantee(SortedMap<Relaxation, Set<String>> families) {
    static final Set<String> ALWAYS = Set.of("");
    static final WeakerGuarantee STRICT = of(List.of());

    static WeakerGuarantee of(List<Relaxation> relaxations) {
        SortedMap<Relaxation, Set<String>> families = new TreeMap<>();
        relaxations.forEach(relaxation -> families.put(relaxation, ALWAYS));
        return new WeakerGuarantee(families);
    }

    Set<String> after(Relaxation relaxation) {
        return families.getOrDefault(relaxation, Set.of());
    }

    /** Returns the guarantee in which the relaxation applies after just these families, and so never if none. */
    WeakerGuarantee with(Relaxation relaxation, Collection<String> after) {
        SortedMap<Relaxation, Set<String>> changed = new TreeMap<>(families);
        changed.put(relaxation, after.containsAll(ALWAYS) ? ALWAYS : new TreeSet<>(after));
        changed.values().removeIf(Set::isEmpty);
        return new WeakerGuarantee(changed);
    }

    /** Returns the names of the relaxations, the narrowest first. */
    List<String> names() {
        return families.keySet().stream()
                .map(relaxation -> relaxation.text)
                .distinct()
                .toList();
    }

    WeakerGuarantee without(String name) {
        SortedMap<Relaxation, Set<String>> left = new TreeMap<>(families);
        left.keySet().removeIf(relaxation -> relaxation.text.equals(name));
        return new WeakerGuarantee(left);
    }

    WeakerGuarantee only(String name) {
        SortedMap<Relaxation, Set<String>> left = new TreeMap<>(families);
        left.keySet().removeIf(relaxation -> !relaxation.text.equals(name));
        return new WeakerGuarantee(left);
    }

    WeakerGuarantee and(WeakerGuarantee other) {
        WeakerGuarantee both = this;
        for (Relaxation each : other.families.keySet()) {
            both = both.with(
                    each,
                    Stream.concat(after(each).stream(), other.after(each).stream())
                            .toList());
        }
        return both;
    }

    boolean includes(WeakerGuarantee other) {
        return and(other).equals(this);
    }

    /** Returns the words of a baseline, such as "lost-write after restart". */
    List<String> facts() {
        List<String> facts = new ArrayList<>();
        families.forEach((relaxation, after) -> after.forEach(family -> facts.add(
                relaxation.text + (family.isEmpty() ? Relaxation.WITHOUT_FAULT : Relaxation.AFTER + family))));
        return facts.stream().distinct().toList();
    }
}
