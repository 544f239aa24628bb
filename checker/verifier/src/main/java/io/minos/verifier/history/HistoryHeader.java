package io.minos.verifier.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/** The first line of a history, which states the store's guarantees. See docs/reference/history.md. */
public record HistoryHeader(JsonNode run) {
    private static final long SETTLE_MILLIS = 10_000;

    private JsonNode promises() {
        return run.path("promises");
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    public String reads() {
        return promises().path("reads").asText("linearizable");
    }

    public String isolation() {
        return promises().path("isolation").asText("strict-serializable");
    }

    public boolean hasLinearizableReads() {
        return reads().equals("linearizable");
    }

    public boolean isStrict() {
        return isolation().equals("strict-serializable");
    }

    /** Returns the kind of the planned workload to which a key belongs; empty if there is none. */
    public String workloadOf(String key) {
        return run.path("workloadPrefixes")
                .path(key.substring(0, key.indexOf('/') + 1))
                .asText();
    }

    /** Returns what the workload of a key says that its keys are, such as {@code registers}. */
    public Optional<String> typeOfKey(String key) {
        return Optional.ofNullable(
                run.path("workloads").path(workloadOf(key)).path("keys").textValue());
    }

    public long settleNanos() {
        return promises().path("settleMillis").asLong(SETTLE_MILLIS) * 1_000_000;
    }

    /** Returns whether the store guarantees anything under this kind of fault. */
    public boolean covers(String kind) {
        return promises().has("faults")
                ? texts(promises().path("faults")).contains(kind)
                : !names(promises().path("except"), kind);
    }

    /** Returns whether this kind of fault may lose writes, because they are not durable. */
    public boolean mayLoseUnder(String kind) {
        JsonNode kinds = promises().path("lostUnder");
        return !promises().path("durable").asBoolean(true) && (kinds.isEmpty() || names(kinds, kind));
    }

    /** A file system that turns read-only loses what was not synced, as a power cut does. */
    private static boolean names(JsonNode kinds, String kind) {
        return texts(kinds).contains(kind)
                || (kind.equals("read-only-disk") && texts(kinds).contains("power-cut"));
    }

    /** Returns whether the run is to be judged by this check. */
    public boolean asksFor(String check) {
        return run.path("checks").isEmpty()
                ? !texts(run.path("notJudged")).contains(check)
                : texts(run.path("checks")).contains(check);
    }

    /** Returns whether the store is declared to have no revisions, whatever some of its responses say. */
    public boolean lacksRevisions() {
        return texts(run.path("notJudged")).contains("revision") && !asksFor("revision");
    }

    /** Returns whether the store is declared to have revisions, even if no response shows one. */
    boolean hasRevisions() {
        return run.path("hasRevisions").asBoolean();
    }

    /** Returns whether Minos has recorded the history, through its own client or through an adapter. */
    public boolean namesStore() {
        return run.has("target");
    }

    /** Returns whether a JUnit test has sent the requests, and need not have recorded all of them. */
    public boolean isOfTest() {
        return namesStore() && !run.has("concurrency");
    }

    /** Returns whether other clients use the store, or an earlier segment of the run has left its keys and leases. */
    public boolean isShared() {
        return run.path("sharedWithOthers").asBoolean() || run.path("segment").asInt() > 1;
    }

    /** Returns whether a revision needs no write, as the store declares, or because the run does not ask for that. */
    public boolean hasSparseRevisions() {
        return run.path("sparseRevisions").asBoolean() || !asksFor("revision");
    }

    public boolean compactsItself() {
        return run.path("compactsItself").asBoolean();
    }

    /** Returns whether leases are sessions, of whose existence a client or a deposed leader may have its own idea. */
    boolean hasSessions() {
        return run.path("leasesRenewedByUse").asBoolean();
    }

    public boolean skipsEvents() {
        return run.path("watchHistory").asInt() > 0;
    }

    public boolean omitsFields() {
        return !run.path("omittedFields").asText().isEmpty();
    }

    boolean omitsDetailsOf(String space) {
        return run.path("omittedFields").asText().contains("details of " + space);
    }

    /** Returns whether the store has declared that it refuses every request with a lease that has ended. */
    boolean refusesEndedLeases() {
        return texts(run.path("shapes")).contains("ended-leases");
    }

    /** Returns whether the operations are in another tool's terms, although they may have the same names. */
    boolean isInOtherTerms() {
        return run.has("recordedAs");
    }
}
