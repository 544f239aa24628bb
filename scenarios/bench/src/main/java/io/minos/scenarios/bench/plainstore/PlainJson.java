package io.minos.scenarios.bench.plainstore;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts between JSON and maps, lists, strings and longs. It streams, because a mapper takes long to start. */
final class PlainJson {
    private PlainJson() {}

    static Map<String, Object> object(@Nullable Object... namesAndValues) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return object;
    }

    @SuppressWarnings("unchecked")
    static <T> Map<String, T> map(Object value) {
        return (Map<String, T>) value;
    }

    @SuppressWarnings("unchecked")
    static <T> List<T> list(Object value) {
        return (List<T>) value;
    }

    static String string(Object value) {
        return (String) value;
    }

    /** A missing number is 0, and the protocol lets a string stand for a number. */
    static long number(@Nullable Object value) {
        return value == null ? 0 : Long.parseLong(value.toString());
    }

    static @Nullable Object decode(String json) {
        try {
            return read(new JsonReader(new StringReader(json)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String encode(@Nullable Object value) {
        try {
            var json = new StringWriter();
            write(new JsonWriter(json), value);
            return json.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable Object read(JsonReader in) throws IOException {
        switch (in.peek()) {
            case BEGIN_OBJECT:
                Map<String, Object> object = object();
                in.beginObject();
                while (in.hasNext()) object.put(in.nextName(), read(in));
                in.endObject();
                return object;
            case BEGIN_ARRAY:
                List<Object> list = new ArrayList<>();
                in.beginArray();
                while (in.hasNext()) list.add(read(in));
                in.endArray();
                return list;
            case NUMBER:
                return in.nextLong();
            case NULL:
                in.nextNull();
                return null;
            default:
                return in.nextString();
        }
    }

    private static void write(JsonWriter out, @Nullable Object value) throws IOException {
        if (value instanceof Map<?, ?> object) {
            out.beginObject();
            for (var field : object.entrySet()) write(out.name((String) field.getKey()), field.getValue());
            out.endObject();
        } else if (value instanceof List<?> list) {
            out.beginArray();
            for (Object element : list) write(out, element);
            out.endArray();
        } else if (value instanceof Number number) {
            out.value(number.longValue());
        } else {
            out.value((String) value);
        }
    }
}
