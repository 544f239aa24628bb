package io.minos.checker.internal.profile;

import java.util.Map;

/**
 * The words of a store's maintainers for what a history calls by general names: the section {@code terms}.
 *
 * @param requests what the client sends, by the operation's name in the history
 * @param errors the store's message, by the error's name in the history
 * @param notation how to read the requests and responses
 * @param caveat what the store documents that the strongest guarantees, by which a run is judged, do not allow
 */
public record StoreTerms(String leader, String revision, Map<String, String> requests, Map<String, String> errors,
        String notation, String caveat) {
    static StoreTerms read(ProfileNode terms) {
        terms.withOnly("from", "leader", "revision", "requests", "errors", "notation", "caveat");
        return new StoreTerms(terms.at("leader").optional(ProfileNode::text).orElse("leader"),
                terms.at("revision").optional(ProfileNode::text).orElse("revision"),
                terms.at("requests").map(ProfileNode::text), terms.at("errors").map(ProfileNode::text),
                terms.at("notation").text(), terms.at("caveat").text());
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
