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
public record DraftTerms(String leader, String revision, Map<String, String> requests, Map<String, String> errors,
        String notation, String caveat) {
    static DraftTerms read(ProfileNode terms) {
        terms.withOnly("from", "leader", "revision", "requests", "errors", "notation", "caveat");
        return new DraftTerms(terms.at("leader").optional(ProfileNode::text).orElse("leader"),
                terms.at("revision").optional(ProfileNode::text).orElse("revision"),
                terms.at("requests").map(ProfileNode::text), terms.at("errors").map(ProfileNode::text),
                terms.at("notation").text(), terms.at("caveat").text());
    }
}
