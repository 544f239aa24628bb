package io.minos.scenarios.store.redis;

import io.minos.checker.history.Action;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** An action as commands of Redis, and their answers as the action's. */
final class Commands {
    private static final String CAS = "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('SET', KEYS[1], ARGV[2]) return 1 end return 0";
    private static final String RANGE = "local found = {} for _, key in ipairs(redis.call('KEYS', ARGV[1])) do found[#found + 1] = key found[#found + 1] = redis.call('GET', key) end return found";

    private Commands() {}

    static List<List<String>> of(Action asked) {
        if (asked instanceof Action.Txn txn) {
            return txn.micros().stream().map(Commands::of).toList();
        }
        return List.of(one(asked));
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
            return expect == null ? List.of("SET", cas.key(), cas.value(), "NX") : List.of("EVAL", CAS, "1", cas.key(), expect, cas.value());
        } else if (asked instanceof Action.Range range) {
            return List.of("EVAL", RANGE, "0", range.prefix().replaceAll("[*?\\[\\]\\\\]", "\\\\$0") + "*");
        }
        throw new IllegalArgumentException("Redis has no " + asked.f());
    }

    private static List<String> of(Action.Micro micro) {
        if (micro instanceof Action.Micro.Read) {
            return List.of("GET", micro.key());
        }
        return micro instanceof Action.Micro.Write write ? List.of("SET", write.key(), write.value()) : List.of("DEL", micro.key());
    }

    /** @param answers of the commands, in their order */
    static Action told(Action asked, List<Object> answers) {
        if (asked instanceof Action.Txn txn) {
            return new Action.Txn(IntStream.range(0, answers.size()).mapToObj(i -> told(txn.micros().get(i), answers.get(i))).toList());
        }
        Object answer = answers.get(0);
        if (asked instanceof Action.Read read) {
            return new Action.Read(read.key(), read.serializable(), seen(read.key(), answer));
        } else if (asked instanceof Action.Delete delete) {
            return new Action.Delete(delete.key(), (Long) answer, null);
        } else if (asked instanceof Action.Cas cas) {
            return new Action.Cas(cas.key(), cas.expect(), cas.value(), "OK".equals(answer) || Long.valueOf(1).equals(answer), null);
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
        return asked instanceof Action.Micro.Read ? new Action.Micro.Read(asked.key(), seen(asked.key(), answer)) : asked;
    }

    private static Seen seen(String key, @Nullable Object value) {
        return value == null ? Seen.MISSING : new Seen(new Kv(key, (String) value));
    }
}
