package io.minos.node.front.v2;

import io.minos.etcd.api.Member;
import io.minos.node.front.go.GoJson;
import io.minos.node.front.json.JsonCodec;
import io.minos.node.v2.ErrorCode;
import io.minos.node.v2.V2Error;
import io.minos.node.v2.V2Event;
import io.minos.node.v2.V2Node;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** The v2 API's JSON, byte for byte as Go's encoder writes it: in the order of etcd's structs, without what is empty. */
final class V2Json {
    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final long NANOS = 1_000_000_000L;

    private V2Json() {}

    /** @param withNodes what happened to what; else only what happened */
    static String event(V2Event event, boolean withNodes) {
        StringBuilder json = new StringBuilder("{\"action\":");
        GoJson.string(json, event.getAction());
        if (withNodes) {
            node(json.append(",\"node\":"), event.getNode());
            if (event.hasPrevNode()) {
                node(json.append(",\"prevNode\":"), event.getPrevNode());
            }
        }
        return json.append("}\n").toString();
    }

    private static void node(StringBuilder json, V2Node node) {
        json.append('{');
        if (!node.getKey().isEmpty()) {
            GoJson.string(json.append("\"key\":"), node.getKey());
            json.append(',');
        }
        if (node.hasValue()) {
            GoJson.string(json.append("\"value\":"), node.getValue());
            json.append(',');
        }
        if (node.getDir()) {
            json.append("\"dir\":true,");
        }
        if (node.getExpiration() != 0) {
            json.append("\"expiration\":\"").append(time(node.getExpiration())).append("\",");
        }
        number(json, "ttl", node.getTtl());
        nodes(json, node.getNodesList());
        number(json, "modifiedIndex", node.getModifiedIndex());
        number(json, "createdIndex", node.getCreatedIndex());
        GoJson.close(json, '}');
    }

    private static void nodes(StringBuilder json, List<V2Node> nodes) {
        if (nodes.isEmpty()) {
            return;
        }
        json.append("\"nodes\":[");
        for (V2Node node : nodes) {
            node(json, node);
            json.append(',');
        }
        GoJson.close(json, ']');
        json.append(',');
    }

    private static void number(StringBuilder json, String name, long number) {
        if (number != 0) {
            json.append('"').append(name).append("\":").append(number).append(',');
        }
    }

    /** RFC 3339 with as many digits as it needs. */
    static String time(long unixNanos) {
        Instant instant = Instant.ofEpochSecond(Math.floorDiv(unixNanos, NANOS), Math.floorMod(unixNanos, NANOS));
        String fraction = String.format(Locale.ROOT, "%09d", instant.getNano()).replaceAll("0+$", "");
        return SECONDS.format(instant) + (fraction.isEmpty() ? "" : "." + fraction) + "Z";
    }

    static String error(V2Error error) {
        ErrorCode code = ErrorCode.of(error);
        StringBuilder json =
                new StringBuilder("{\"errorCode\":").append(code.number()).append(",\"message\":");
        GoJson.string(json, code.text());
        if (!error.getCause().isEmpty()) {
            GoJson.string(json.append(",\"cause\":"), error.getCause());
        }
        return json.append(",\"index\":").append(error.getIndex()).append("}\n").toString();
    }

    static String message(String text) {
        return "{\"message\":" + JsonCodec.quoted(text) + "}";
    }

    static String members(List<Member> members) {
        StringBuilder json = new StringBuilder("{\"members\":[");
        for (Member member : members) {
            json.append(member(member)).append(',');
        }
        GoJson.close(json, ']');
        return json.append("}\n").toString();
    }

    static String member(Member member) {
        StringBuilder json = new StringBuilder("{\"id\":");
        GoJson.string(json, Long.toHexString(member.getID()));
        GoJson.string(json.append(",\"name\":"), member.getName());
        GoJson.strings(json.append(",\"peerURLs\":"), member.getPeerURLsList());
        GoJson.strings(json.append(",\"clientURLs\":"), member.getClientURLsList());
        return json.append('}').toString();
    }
}
