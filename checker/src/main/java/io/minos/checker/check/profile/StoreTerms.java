package io.minos.checker.check.profile;

import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import java.util.List;
import java.util.Map;

/** The words of a store's maintainers for what a history calls by general names: the section {@code terms}. */
public record StoreTerms(
        String leader,
        String revision,
        Map<String, String> requests,
        Map<String, String> errors,
        String notation,
        String caveat) {
    static final Section<StoreTerms> SECTION = new Section<>("terms", StoreTerms::read);
    static final Key<List<String>> FROM = SECTION.key(
                    "from",
                    ProfileTypes.WORDS,
                    "The keys that this section lacks are taken from these [built-in stores](../stores.md).")
            .orElse(List.of());
    private static final Key<String> LEADER = SECTION.key(
                    "leader", Types.TEXT, "The draft calls the leader by this word, such as `primary`.")
            .orElse("leader");
    private static final Key<String> REVISION = SECTION.key(
                    "revision", Types.TEXT, "The draft calls the revision of a response by this word.")
            .orElse("revision");
    private static final Key<Map<String, String>> REQUESTS = SECTION.key(
                    "requests",
                    Types.map(Types.TEXT),
                    "Each entry says which request the client sends for an operation of the history, as in `{read: GET}`.")
            .orElse(Map.of());
    private static final Key<Map<String, String>> ERRORS = SECTION.key(
                    "errors",
                    Types.map(Types.TEXT),
                    "Each entry gives the store's own message for an error that the history knows by name.")
            .orElse(Map.of());
    private static final Key<String> NOTATION = SECTION.key(
                    "notation",
                    Types.TEXT,
                    "The draft adds this text, which explains how to read its requests and responses.")
            .orElse("");
    private static final Key<String> CAVEAT = SECTION.key(
                    "caveat",
                    Types.TEXT,
                    "The draft adds this text if the scenario has no `promises`. Use it to warn that the store documents weaker"
                            + " guarantees than such a run demands.")
            .orElse("");

    private static StoreTerms read(Mapping terms) {
        return new StoreTerms(
                terms.get(LEADER),
                terms.get(REVISION),
                terms.get(REQUESTS),
                terms.get(ERRORS),
                terms.get(NOTATION),
                terms.get(CAVEAT));
    }

    /** Returns the store's own message for an error that a history knows by name, or else that name. */
    public String error(String name) {
        return errors.getOrDefault(name, name);
    }

    /** Returns these terms with this notation, unless they have their own. */
    public StoreTerms orNotation(String other) {
        return notation.isEmpty() ? new StoreTerms(leader, revision, requests, errors, other, caveat) : this;
    }
}
