package io.minos.scenarios.cluster.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Who sent what to whom, and when it came, for pictures of how something came about. Thread-safe. */
public final class Traffic {
    /** Those after them are not kept: a run may be long. */
    private static final int LETTERS_MAX = 500_000;

    private static final int WORDS_MAX = 60;
    /** A list of more says too much. */
    private static final int PARTS_MAX = 4;

    private static final Set<String> KNOWN = Set.of("type", "msg_id", "in_reply_to");

    private final LongSupplier clock;
    private final List<Letter> letters = new ArrayList<>();
    private volatile Consumer<Message> onSend = message -> {};
    private volatile Consumer<Message> onReceive = message -> {};

    /** @param clock nanoseconds since the run began */
    public Traffic(LongSupplier clock) {
        this.clock = clock;
    }

    /** From now on, gives each message to these when it is sent and when it arrives, on any thread. */
    public void watch(Consumer<Message> sent, Consumer<Message> received) {
        onSend = sent;
        onReceive = received;
    }

    /** One message on its way, and where it ended. */
    public static final class Letter {
        private final String from;
        private final String to;
        private final String words;
        private final long sentNanos;
        private volatile long arrivedNanos = Long.MAX_VALUE;

        Letter(String from, String to, String words, long sentNanos) {
            this.from = from;
            this.to = to;
            this.words = words;
            this.sentNanos = sentNanos;
        }

        public String from() {
            return from;
        }

        public String to() {
            return to;
        }

        /** Its type, and what is short in it. */
        public String words() {
            return words;
        }

        public long sentNanos() {
            return sentNanos;
        }

        /** Of one that was lost, {@link Long#MAX_VALUE}. */
        public long arrivedNanos() {
            return arrivedNanos;
        }
    }

    Letter sends(String from, Message message) {
        onSend.accept(message);
        var letter = new Letter(from, message.dest(), words(message), clock.getAsLong());
        synchronized (letters) {
            if (letters.size() < LETTERS_MAX) {
                letters.add(letter);
            }
        }
        return letter;
    }

    /** Of one that arrives twice, the first time counts. */
    void arrives(Letter letter, Message message) {
        onReceive.accept(message);
        letter.arrivedNanos = Math.min(letter.arrivedNanos, clock.getAsLong());
    }

    private static String words(Message message) {
        StringBuilder words = new StringBuilder(message.type());
        message.body().properties().forEach(field -> {
            JsonNode value = field.getValue();
            if (value.size() <= PARTS_MAX && !KNOWN.contains(field.getKey()) && words.length() < WORDS_MAX) {
                words.append(' ')
                        .append(field.getKey())
                        .append(' ')
                        .append(value.isValueNode() ? value.asText() : value);
            }
        });
        return words.length() > WORDS_MAX ? words.substring(0, WORDS_MAX) + "…" : words.toString();
    }

    /** In the order in which they were sent. */
    public List<Letter> letters() {
        synchronized (letters) {
            return List.copyOf(letters);
        }
    }
}
