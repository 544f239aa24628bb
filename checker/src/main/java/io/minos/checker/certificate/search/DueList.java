package io.minos.checker.certificate.search;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Candidates that are due and not taken yet, in one order. Removals must be undone in the reverse order. */
final class DueList {
    private final List<Candidate> all;
    private final int[] next;
    private final int[] previous;
    private final int head;

    /** @param all by their numbers */
    DueList(List<Candidate> all, Predicate<Candidate> isListed, Comparator<Candidate> order) {
        this.all = all;
        head = all.size();
        next = new int[head + 1];
        previous = new int[head + 1];
        // A candidate that is not listed is a ring by itself, so that removing it does nothing.
        for (int i = 0; i <= head; i++) link(i, i);
        int last = head;
        for (Candidate candidate : all.stream().filter(isListed).sorted(order).toList()) {
            link(last, candidate.number);
            last = candidate.number;
        }
        link(last, head);
    }

    private void link(int before, int after) {
        next[before] = after;
        previous[after] = before;
    }

    @Nullable
    Candidate first() {
        return at(next[head]);
    }

    /** This also works for a candidate that has just been removed. */
    @Nullable
    Candidate after(Candidate candidate) {
        return at(next[candidate.number]);
    }

    private @Nullable Candidate at(int number) {
        return number == head ? null : all.get(number);
    }

    void remove(Candidate candidate) {
        link(previous[candidate.number], next[candidate.number]);
    }

    void restore(Candidate candidate) {
        next[previous[candidate.number]] = candidate.number;
        previous[next[candidate.number]] = candidate.number;
    }
}
