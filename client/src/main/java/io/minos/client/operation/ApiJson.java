package io.minos.client.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.ByteText;
import java.util.List;
import java.util.Map;

/** Converts between etcd's messages and the JSON that an {@link ApiCall} has for them. */
public final class ApiJson {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final String HEADER = "header";

    private ApiJson() {}

    /** Returns the call that sends this request, whose type names the RPC. */
    public static ApiCall call(String space, Message request) {
        String type = request.getDescriptorForType().getName();
        return new ApiCall(space, type.substring(0, type.length() - "Request".length()), json(request));
    }

    /** Returns a response without its own header. Those of the responses inside a transaction stay. */
    static ObjectNode response(Message response) {
        return json(response).without(HEADER);
    }

    /** Returns the JSON of a message. */
    public static ObjectNode json(Message message) {
        ObjectNode json = JSON.objectNode();
        message.getAllFields().forEach((field, value) -> json.set(field.getName(), node(value)));
        return json;
    }

    /** A number has the type that Jackson gives it when it reads the history, so that the two are equal. */
    private static JsonNode node(Object value) {
        if (value instanceof ByteString bytes) {
            return JSON.textNode(ByteText.of(bytes.toByteArray()));
        } else if (value instanceof Number number) {
            return number.longValue() == number.intValue()
                    ? JSON.numberNode(number.intValue())
                    : JSON.numberNode(number.longValue());
        } else if (value instanceof Boolean truth) {
            return JSON.booleanNode(truth);
        } else if (value instanceof Message message) {
            return json(message);
        } else if (value instanceof List<?> list) {
            ArrayNode array = JSON.arrayNode(list.size());
            list.forEach(element -> array.add(node(element)));
            return array;
        }
        return JSON.textNode(value instanceof EnumValueDescriptor constant ? constant.getName() : value.toString());
    }

    /** Sets the fields of a builder that the JSON has, and returns the builder. */
    public static <B extends Message.Builder> B merge(JsonNode json, B builder) {
        for (Map.Entry<String, JsonNode> entry : json.properties()) {
            FieldDescriptor field = builder.getDescriptorForType().findFieldByName(entry.getKey());
            if (field == null) {
                throw new IllegalArgumentException(
                        builder.getDescriptorForType().getName() + " has no field " + entry.getKey());
            } else if (field.isRepeated()) {
                entry.getValue().forEach(element -> builder.addRepeatedField(field, value(element, field, builder)));
            } else {
                builder.setField(field, value(entry.getValue(), field, builder));
            }
        }
        return builder;
    }

    private static Object value(JsonNode json, FieldDescriptor field, Message.Builder parent) {
        return switch (field.getJavaType()) {
            case BYTE_STRING -> ByteString.copyFrom(ByteText.bytes(json.asText()));
            case LONG -> json.asLong();
            case INT -> json.asInt();
            case BOOLEAN -> json.asBoolean();
            case ENUM -> field.getEnumType().findValueByName(json.asText());
            case MESSAGE -> merge(json, parent.newBuilderForField(field)).build();
            default -> json.asText();
        };
    }
}
