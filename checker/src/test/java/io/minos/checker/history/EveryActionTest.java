package io.minos.checker.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An action that the history's format forgets, or a part of one, would be recorded as nothing, without a word. */
class EveryActionTest {
    static Stream<Class<?>> actions() {
        return records(Action.class).filter(type -> type != Action.Other.class && type != CustomAction.class);
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : type == WorkloadAction.class
                        ? Stream.empty()
                        : Arrays.stream(type.getPermittedSubclasses())
                                .flatMap(EveryActionTest::records)
                                .distinct();
    }

    @ParameterizedTest
    @MethodSource("actions")
    void each_part_of_an_action_comes_back_from_its_json(Class<?> type) throws Exception {
        Action action = (Action) sample(type);

        assertThat(Form.of(type).names())
                .as("its @Name")
                .isNotEmpty()
                .allSatisfy(
                        f -> assertThat(readBack(f, ValueJson.of(f, action))).isEqualTo(action));
    }

    @ParameterizedTest
    @MethodSource("actions")
    void each_action_is_in_the_documentation(Class<?> type) throws IOException {
        assertThat(Files.readString(Path.of("../docs/reference/history.md")))
                .contains(Form.of(type).names().stream().map(f -> "`" + f + "`").toList());
    }

    @Test
    void an_action_without_words_of_its_own_says_its_name_and_its_parts() {
        assertThat(Form.says(new Action.Cas("k", null, "v", null, null))).isEqualTo("cas k v");
        assertThat(Form.says(new Action.Delete("k", 1L, Seen.MISSING))).isEqualTo("delete k → 1, missing");
    }

    /** As it is read from a file. */
    private static Action readBack(String f, JsonNode json) {
        return new Values()
                .action(
                        new Event(0, 0, "0", "n1", Event.Type.INVOKE, f, json, null, null),
                        new Event(1, 1, "0", "n1", Event.Type.OK, f, json, null, null));
    }

    /** Answered, and without anything that would be left out. */
    private static Object sample(Class<?> type) throws Exception {
        if (type == ObjectAction.RowOp.class) {
            return new ObjectAction.RowOp(null, new ObjectAction.Between(1, 2));
        } else if (type == Action.Txn.class) {
            return new Action.Txn(
                    List.of(
                            new Action.Micro.Read("k", new Seen(new Kv("k", "v", 0, 3, 0, 0))),
                            new Action.Micro.Write("k", "w"),
                            new Action.Micro.Delete("l")),
                    List.of(new Action.Guard("k", "v", 3), new Action.Guard("l", null, 0)),
                    "a purpose",
                    true);
        }
        Constructor<?> whole = type.getDeclaredConstructor(Arrays.stream(type.getRecordComponents())
                .map(component -> component.getType())
                .toArray(Class<?>[]::new));
        Object[] parts = new Object[whole.getParameterCount()];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = whole.getGenericParameterTypes()[i] instanceof ParameterizedType list
                    ? List.of(part(type, (Class<?>) list.getActualTypeArguments()[0], i))
                    : part(type, whole.getParameterTypes()[i], i);
        }
        return whole.newInstance(parts);
    }

    private static Object part(Class<?> of, Class<?> type, int index) throws Exception {
        if (type == String.class) {
            return "text " + index;
        } else if (type == long.class || type == Long.class) {
            return 10L + index;
        } else if (type == boolean.class || type == Boolean.class) {
            return true;
        } else if (type == Seen.class) {
            return new Seen(kv());
        } else if (type == JsonNode.class) {
            return JsonNodeFactory.instance.objectNode().put("limit", index);
        } else if (type.isRecord()) {
            return sample(type);
        }
        throw new AssertionError(
                "No form is known for a " + type.getSimpleName() + ", a component of " + of.getSimpleName());
    }

    private static Kv kv() {
        return new Kv("k", "v", 1, 2, 3, 4);
    }
}
