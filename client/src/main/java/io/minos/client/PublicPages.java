package io.minos.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.minos.etcd.api.ResponseHeader;
import io.minos.etcd.api.StatusResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads the JSON pages that etcd serves on its client port without a login ({@code etcdserver/api/etcdhttp}). */
final class PublicPages {
    private static final JsonFactory JSON = new JsonFactory();
    private static final String RAFT = "/raft.status/";

    private PublicPages() {}

    /** Returns what {@code /debug/vars} has of a status, in the form of raft's {@code Status.MarshalJSON}. */
    static Optional<StatusResponse> raftStatus(String debugVars) {
        Map<String, String> values = values(debugVars);
        try {
            return Optional.of(StatusResponse.newBuilder()
                    .setHeader(ResponseHeader.newBuilder().setMemberId(number(values, "id", 16)))
                    .setLeader(number(values, "lead", 16))
                    .setRaftTerm(number(values, "term", 10))
                    .setRaftIndex(number(values, "commit", 10))
                    .setRaftAppliedIndex(number(values, "applied", 10))
                    .build());
        } catch (NumberFormatException missing) {
            return Optional.empty();
        }
    }

    private static long number(Map<String, String> values, String field, int radix) {
        return Long.parseUnsignedLong(values.getOrDefault(RAFT + field, ""), radix);
    }

    /** Returns the server's version in {@code /version}. */
    static Optional<String> version(String page) {
        return Optional.ofNullable(values(page).get("/etcdserver"));
    }

    /** Returns the values outside of arrays by their JSON pointers; none if the text is not JSON. */
    private static Map<String, String> values(String json) {
        Map<String, String> values = new HashMap<>();
        try (JsonParser parser = JSON.createParser(json)) {
            while (parser.nextToken() != null) {
                if (parser.isExpectedStartArrayToken()) {
                    parser.skipChildren();
                } else if (parser.currentToken().isScalarValue()) {
                    values.put(parser.getParsingContext().pathAsPointer().toString(), parser.getText());
                }
            }
            return values;
        } catch (IOException notJson) {
            return Map.of();
        }
    }
}
