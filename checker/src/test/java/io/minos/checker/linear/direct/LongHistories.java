package io.minos.checker.linear.direct;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes histories in EDN of ten clients that use one object with distinct values. Two percent of the operations are
 * indeterminate. A faulty object gives one wrong response, after four fifths of the history.
 */
final class LongHistories {
    /** The name of a model, and after a plus what else the clients do. */
    static final List<String> WORKLOADS = List.of(
            "register",
            "cas-register",
            "versioned-register",
            "multi-register",
            "kv",
            "set",
            "set+contains",
            "set+remove",
            "set+churn",
            "fifo-queue",
            "fifo-queue+backlog",
            "unordered-queue",
            "unordered-queue+backlog",
            "mutex",
            "reentrant-mutex",
            "fenced-mutex",
            "reentrant-fenced-mutex");

    private static final int CLIENTS = 10;
    private static final int KEYS = 20;

    /** @param effect changes the object, and returns the response or null if the operation fails */
    private record Request(String f, String value, Effect effect) {}

    private interface Effect {
        @Nullable
        String apply();
    }

    private static final class Client {
        private int process;
        private @Nullable Request request;
        private boolean applied;
        private boolean timesOut;
        private @Nullable String response;
    }

    private final String workload;
    private final int operations;
    private final Random random = new Random(59);
    private final StringBuilder edn = new StringBuilder();
    private final Map<String, String> cells = new HashMap<>();
    private final Set<String> elements = new LinkedHashSet<>();
    private final Deque<String> removable = new ArrayDeque<>();
    private final List<String> queue = new ArrayList<>();
    private boolean faulty;
    private boolean timesOut;
    private int invoked;
    private int version;
    private int holder = -1;
    private int holds;

    private LongHistories(String workload, int operations, boolean faulty) {
        this.workload = workload;
        this.operations = operations;
        this.faulty = faulty;
    }

    /** Writes a valid and an invalid history of each workload. The arguments are a directory and a length. */
    public static void main(String[] arguments) throws IOException {
        for (String workload : WORKLOADS) {
            int operations = Integer.parseInt(arguments[1]);
            Files.writeString(Path.of(arguments[0], workload + ".valid.edn"), of(workload, operations, false));
            Files.writeString(Path.of(arguments[0], workload + ".invalid.edn"), of(workload, operations, true));
        }
    }

    static String of(String workload, int operations, boolean faulty) {
        return new LongHistories(workload, operations, faulty).run();
    }

    private String run() {
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(new Client());
            clients.get(i).process = i;
        }
        while (invoked < operations || clients.stream().anyMatch(client -> client.request != null)) {
            advance(clients.get(random.nextInt(CLIENTS)));
        }
        if (workload.startsWith("set")) {
            edn.append("{:process 1000000, :type :invoke, :f :read, :value nil}\n");
            edn.append("{:process 1000000, :type :ok, :f :read, :value " + members() + "}\n");
        }
        return edn.toString();
    }

    private void advance(Client client) {
        Request request = client.request;
        if (request == null) {
            if (invoked == operations) return;
            client.request = request(String.valueOf(++invoked), client.process);
            client.timesOut = random.nextInt(50) == 0;
            client.applied = false;
            event(client, "invoke", client.request, client.request.value());
        } else if (!client.applied) {
            boolean mustWait = request.f().equals("acquire") && holder >= 0 && holder != client.process;
            if (mustWait && random.nextInt(100) > 0) return;
            // A lock would stay with a client that has crashed, and nothing more would happen.
            if (client.process == holder && (holds > 1 || request.f().equals("acquire"))) client.timesOut = false;
            boolean lost = request.f().equals("acquire") || !request.f().equals("release") && random.nextBoolean();
            timesOut = client.timesOut;
            client.response = timesOut && lost ? null : request.effect().apply();
            client.applied = true;
        } else {
            String type = client.timesOut ? "info" : client.response == null ? "fail" : "ok";
            event(client, type, request, type.equals("ok") ? client.response : request.value());
            if (client.timesOut) client.process += CLIENTS;
            client.request = null;
        }
    }

    private void event(Client client, String type, Request request, @Nullable String value) {
        edn.append("{:process " + client.process + ", :type :" + type + ", :f :" + request.f() + ", :value " + value
                + "}\n");
    }

    /** Returns true once in the life of a faulty object. */
    private boolean errs() {
        boolean now = faulty && !timesOut && invoked > operations / 5 * 4;
        faulty &= !now;
        return now;
    }

    private Request request(String value, int process) {
        if (workload.endsWith("mutex")) return lock(process);
        if (workload.contains("queue")) return queue(value);
        if (workload.startsWith("set")) return set(value);
        return switch (workload) {
            case "kv" -> text(value);
            case "multi-register" -> transaction(value);
            default -> register(value);
        };
    }

    private String put(String key, String value) {
        if (invoked < operations / 5 * 3) cells.put("old " + key, value);
        cells.put(key, value);
        version++;
        return value;
    }

    private String get(String key) {
        return cells.getOrDefault(errs() ? "old " + key : key, "nil");
    }

    private Request register(String value) {
        boolean versioned = workload.equals("versioned-register");
        String expected = cells.getOrDefault("x", "nil");
        String pair = "[" + expected + " " + value + "]";
        Request plain = switch (random.nextInt(workload.equals("register") ? 2 : 3)) {
            case 0 -> new Request("read", "nil", () -> get("x"));
            case 1 -> new Request("write", value, () -> put("x", value));
            default ->
                new Request("cas", pair, () -> {
                    if (!cells.getOrDefault("x", "nil").equals(expected)) return null;
                    put("x", value);
                    return pair;
                });
        };
        return !versioned
                ? plain
                : new Request(plain.f(), "[nil " + plain.value() + "]", () -> {
                    String response = plain.effect().apply();
                    return response == null ? null : "[" + version + " " + response + "]";
                });
    }

    private Request transaction(String value) {
        int first = random.nextInt(KEYS);
        boolean[] writes = {random.nextBoolean(), random.nextBoolean(), random.nextBoolean()};
        int[] keys = {first, (first + 1 + random.nextInt(5)) % KEYS, (first + 6 + random.nextInt(5)) % KEYS};
        IntFunction<String> head = i -> (writes[i] ? "[:w " : "[:r ") + keys[i] + " ";
        return new Request(
                "txn",
                micros(i -> head.apply(i) + (writes[i] ? value : "nil") + "]"),
                () -> micros(i -> head.apply(i) + (writes[i] ? put("k" + keys[i], value) : get("k" + keys[i])) + "]"));
    }

    private static String micros(IntFunction<String> micro) {
        return "[" + micro.apply(0) + " " + micro.apply(1) + " " + micro.apply(2) + "]";
    }

    private Request text(String value) {
        String piece = "x " + value + " y";
        int choice = random.nextInt(20);
        if (choice < 8) return new Request("get", "nil", () -> '"' + get("x").replace("nil", "") + '"');
        return new Request(choice == 8 ? "put" : "append", '"' + piece + '"', () -> {
            put("x", (choice == 8 ? "" : cells.getOrDefault("x", "")) + piece);
            return '"' + piece + '"';
        });
    }

    private Request set(String value) {
        boolean churns = workload.equals("set+churn");
        if (churns ? random.nextInt(4) == 0 : invoked % (operations / 10) < 2 && !workload.equals("set+contains")) {
            return new Request("read", "nil", () -> {
                if (errs() && !elements.add("1")) elements.remove("1");
                return members();
            });
        }
        int choice = workload.equals("set") ? 0 : random.nextInt(4);
        if (churns && choice == 1) choice = 2;
        if (choice == 3) {
            String element = String.valueOf(Math.max(1, invoked - random.nextInt(30)));
            return new Request(
                    "contains",
                    element,
                    () -> String.valueOf(elements.contains(element)
                            || elements.size() < invoked && workload.equals("set+contains") && errs()));
        }
        if (choice == 2 && !workload.equals("set+contains") && !removable.isEmpty()) {
            String element = removable.removeLast();
            return new Request("remove", element, () -> {
                if (!elements.remove(element) && churns) removable.add(element);
                return element;
            });
        }
        removable.add(value);
        return new Request("add", value, () -> {
            elements.add(value);
            return value;
        });
    }

    private String members() {
        return elements.stream().collect(Collectors.joining(" ", "#{", "}"));
    }

    private Request queue(String value) {
        int percent = !workload.endsWith("backlog") ? 48 : invoked < operations / 2 ? 95 : 2;
        if (random.nextInt(100) < percent) {
            return new Request("enqueue", value, () -> {
                queue.add(value);
                return value;
            });
        }
        return new Request("dequeue", "nil", () -> {
            boolean fifo = workload.startsWith("fifo");
            if (queue.size() > operations / 10 && errs()) return fifo ? queue.remove(queue.size() / 2) : "nil";
            if (queue.isEmpty()) return errs() ? cells.get("taken") : "nil";
            String taken = queue.remove(fifo ? 0 : random.nextInt(queue.size()));
            if (!timesOut) cells.put("taken", taken);
            return taken;
        });
    }

    private Request lock(int process) {
        boolean reentrant = workload.startsWith("reentrant");
        if (holder == process && !(reentrant && holds < 3 && random.nextBoolean())) {
            return new Request("release", "nil", () -> {
                if (--holds == 0) holder = -1;
                return "nil";
            });
        }
        return new Request("acquire", "nil", () -> {
            if (holder >= 0 && holder != process) return null;
            if (holds == 0) version++;
            boolean fenced = workload.contains("fenced");
            // The wrong response is an old fence, or a lock that is granted and not taken.
            if (!fenced && holds == 0 && errs()) return "nil";
            holder = process;
            holds++;
            return !fenced ? "nil" : String.valueOf(errs() ? version / 2 : version);
        });
    }
}
