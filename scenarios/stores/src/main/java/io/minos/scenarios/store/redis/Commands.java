package io.minos.scenarios.store.redis;

import io.minos.checker.history.Action;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An action as commands of Redis, and their answers as the action's. */
final class Commands {
    private static final String CAS =
            "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('SET', KEYS[1], ARGV[2]) return 1 end return 0";
    private static final String RANGE =
            "local found = {} for _, key in ipairs(redis.call('KEYS', ARGV[1])) do found[#found + 1] = key found[#found + 1] = redis.call('GET', key) end return found";

    /**
     * The arguments are triples of a command, a key and a value. {@code IF} and {@code UNLESS} are the guards, for a key
     * with that value and for a missing key. It returns whether they hold, and the result of each command it performs.
     */
    private static final String GUARDED_TXN = """
            local results = {1}
            for i = 1, #ARGV, 3 do
              local command, key, value = ARGV[i], ARGV[i + 1], ARGV[i + 2]
              if command == 'IF' or command == 'UNLESS' then
                if redis.call('GET', key) ~= (command == 'IF' and value) then results[1] = 0 end
              elseif command == 'GET' then
                results[#results + 1] = redis.call('GET', key)
              elseif results[1] == 1 then
                results[#results + 1] = command == 'SET' and redis.call('SET', key, value) or redis.call('DEL', key)
              end
            end
            return results""";

    private Commands() {}

    static List<List<String>> of(Action asked) {
        if (asked instanceof Action.Txn txn) {
            return txn.guards().isEmpty()
                    ? txn.micros().stream().map(Commands::of).toList()
                    : List.of(guarded(txn));
        }
        return List.of(one(asked));
    }

    private static List<String> guarded(Action.Txn txn) {
        List<String> words = new ArrayList<>(List.of("EVAL", GUARDED_TXN, "0"));
        for (Action.Guard guard : txn.guards()) {
            String value = guard.value();
            words.addAll(value == null ? List.of("UNLESS", guard.key(), "") : List.of("IF", guard.key(), value));
        }
        txn.micros()
                .forEach(micro -> Stream.concat(of(micro).stream(), Stream.of(""))
                        .limit(3)
                        .forEach(words::add));
        return words;
    }

    private static List<String> one(Action asked) {
        if (asked instanceof Action.Read read) {
            return List.of("GET", read.key());
        } else if (asked instanceof Action.Write write) {
            return List.of("SET", write.key(), write.value());
        } else if (asked instanceof Action.Delete delete) {
            return List.of("DEL", delete.key());
        } else if (asked instanceof Action.Cas cas) {
            String expect = cas.expect();
            return expect == null
                    ? List.of("SET", cas.key(), cas.value(), "NX")
                    : List.of("EVAL", CAS, "1", cas.key(), expect, cas.value());
        } else if (asked instanceof Action.Range range) {
            return List.of("EVAL", RANGE, "0", range.prefix().replaceAll("[*?\\[\\]\\\\]", "\\\\$0") + "*");
        }
        throw new IllegalArgumentException("Redis has no " + asked.f());
    }

    private static List<String> of(Action.Micro micro) {
        if (micro instanceof Action.Micro.Read) {
            return List.of("GET", micro.key());
        }
        return micro instanceof Action.Micro.Write write
                ? List.of("SET", write.key(), write.value())
                : List.of("DEL", micro.key());
    }

    /** @param answers of the commands, in their order */
    static Action told(Action asked, List<Object> answers) {
        if (asked instanceof Action.Txn txn) {
            List<?> script = txn.guards().isEmpty() ? null : (List<?>) answers.get(0);
            boolean guardsHold = script == null || Long.valueOf(1).equals(script.get(0));
            List<?> results = script == null ? answers : script.subList(1, script.size());
            List<Action.Micro> performed = txn.branch(guardsHold);
            return txn.response(
                    guardsHold,
                    IntStream.range(0, results.size())
                            .mapToObj(i -> told(performed.get(i), results.get(i)))
                            .toList());
        }
        Object answer = answers.get(0);
        if (asked instanceof Action.Read read) {
            return new Action.Read(read.key(), read.serializable(), seen(read.key(), answer));
        } else if (asked instanceof Action.Delete delete) {
            return new Action.Delete(delete.key(), (Long) answer, null);
        } else if (asked instanceof Action.Cas cas) {
            return new Action.Cas(
                    cas.key(),
                    cas.expect(),
                    cas.value(),
                    "OK".equals(answer) || Long.valueOf(1).equals(answer),
                    null);
        } else if (asked instanceof Action.Range range) {
            List<?> found = (List<?>) answer;
            List<Kv> kvs = new ArrayList<>();
            for (int i = 0; i < found.size(); i += 2) {
                kvs.add(new Kv((String) found.get(i), (String) found.get(i + 1)));
            }
            return new Action.Range(range.prefix(), range.serializable(), kvs, kvs.size());
        }
        return asked;
    }

    private static Action.Micro told(Action.Micro asked, @Nullable Object answer) {
        return asked instanceof Action.Micro.Read
                ? new Action.Micro.Read(asked.key(), seen(asked.key(), answer))
                : asked;
    }

    private static Seen seen(String key, @Nullable Object value) {
        return value == null ? Seen.MISSING : new Seen(new Kv(key, (String) value));
    }
}
