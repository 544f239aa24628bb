package io.minos.checker.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Effects.Subject;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request of etcd's Auth service, or a probe: a read or the creation of a watch, of which only the permission is
 * judged. The messages are JSON as in an {@link ApiCall}.
 *
 * @param rpc the method's name in {@code rpc.proto}, such as {@code UserAdd}
 * @param as null if Minos itself sends it
 */
@Action.Name({AuthCall.LOGIN, AuthCall.CHANGE, AuthCall.GET, AuthCall.PROBE})
public record AuthCall(
        String rpc,
        JsonNode request,
        @Flag @Nullable Credentials as,
        @Answer(required = true) @Nullable JsonNode response)
        implements Action {
    public static final String LOGIN = "auth-login";
    public static final String CHANGE = "auth-change";
    public static final String GET = "auth-get";
    public static final String PROBE = "auth-probe";
    /** The names of all these calls in the history. */
    public static final List<String> NAMES = List.of(LOGIN, CHANGE, GET, PROBE);
    /** The key space in which users work. */
    public static final String SPACE = "auth/";
    /** The name of etcd's administrator, and of the role that permits everything. */
    public static final String ROOT = "root";

    private static final Set<String> GETS = Set.of("UserGet", "UserList", "RoleGet", "RoleList");
    private static final Set<String> PROBES = Set.of("Range", "Watch", "LeaseTimeToLive");

    /** Returns this request with its response. */
    public AuthCall answered(JsonNode with) {
        return new AuthCall(rpc, request, as, with);
    }

    @Override
    public String f() {
        return rpc.equals("Authenticate") ? LOGIN : GETS.contains(rpc) ? GET : PROBES.contains(rpc) ? PROBE : CHANGE;
    }

    @Override
    public String firstKey() {
        return SPACE;
    }

    /** A member decides about a watch and about a lease's keys by its own state. */
    @Override
    public boolean serializable() {
        return rpc.equals("Range") ? request.path("serializable").asBoolean() : PROBES.contains(rpc);
    }

    /** Returns the user that a request of the Auth service is about; empty if there is none. */
    public String user() {
        return rpc.startsWith("Role")
                ? ""
                : request.path(request.has("user") ? "user" : "name").asText();
    }

    /** Returns the role that a request of the Auth service is about; empty if there is none. */
    public String role() {
        return request.path(rpc.startsWith("Role") && request.has("name") ? "name" : "role")
                .asText();
    }

    @Override
    public Effects effects() {
        return Effects.onNoKey(Subject.USERS, !f().equals(CHANGE));
    }

    @Override
    public String says() {
        return (as == null ? "" : as + ": ")
                + rpc
                + fields(request)
                + (response == null ? "" : " →" + (response.isEmpty() ? " ok" : fields(response)));
    }

    private static String fields(JsonNode message) {
        StringBuilder words = new StringBuilder();
        message.properties()
                .forEach(field ->
                        words.append(' ').append(field.getKey()).append('=').append(value(field.getValue())));
        return words.toString();
    }

    private static String value(JsonNode value) {
        if (value.isObject()) {
            return "{" + fields(value).strip() + "}";
        }
        StringBuilder list = new StringBuilder();
        value.forEach(element -> list.append(list.isEmpty() ? "" : ", ").append(value(element)));
        return value.isArray() ? "[" + list + "]" : ByteText.escape(value.asText());
    }
}
