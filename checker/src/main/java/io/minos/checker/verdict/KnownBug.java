package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;

/**
 * A documented bug of a store, which an anomaly looks like. That it looks so is no proof; and whatever the cause, the promise was
 * broken.
 *
 * @param name as its project knows it: "etcd issue 20221"
 * @param what happens, in a few words
 * @param mendedIn the first version without it, one for each line of releases, in order; none: nowhere yet
 * @param link to where it is discussed; may be empty
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record KnownBug(String name, String what, List<String> mendedIn, String link) {
    public KnownBug {
        mendedIn = Parts.list(mendedIn);
        link = Objects.requireNonNullElse(link, "");
    }

    /** One sentence for a person. */
    public String sentence() {
        return "This looks like " + name + ", a known bug: " + what + "; fixed in " + versions() + ".";
    }

    private String versions() {
        if (mendedIn.isEmpty()) {
            return "no version yet";
        }
        int last = mendedIn.size() - 1;
        return last == 0
                ? mendedIn.get(0)
                : String.join(", ", mendedIn.subList(0, last)) + " and " + mendedIn.get(last);
    }
}
