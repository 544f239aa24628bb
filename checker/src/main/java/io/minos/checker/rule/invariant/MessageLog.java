package io.minos.checker.rule.invariant;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.imported.Recorded;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One log: which message is at which offset, as those who sent and polled were told, and what became of each. */
final class MessageLog {
    /**
     * @param committed whether the message must be in the log: its send was acknowledged, or a message of its
     *     transaction was polled
     * @param committedAt the place in the history from which that is known
     */
    record Sent(
            Recorded operation, String message, @Nullable Long offset, boolean committed, long committedAt) {}

    /** @param operation the first that told of it */
    record Placed(String message, long offset, long operation) {}

    private final String key;
    private final Map<String, Sent> sent = new LinkedHashMap<>();
    private final NavigableMap<Long, Placed> placed = new TreeMap<>();
    private final Set<String> sentAgain = new HashSet<>();
    private final Map<String, Placed> places = new HashMap<>();
    /** The poll that returned a message first. */
    private final Map<String, Recorded> polled = new LinkedHashMap<>();
    /** The messages of the polls that did not fail. */
    private final Set<String> consumed = new HashSet<>();

    private long polledTo = -1;
    private long polledToBy;

    MessageLog(String key) {
        this.key = key;
    }

    void sent(Sent send, Ruling ruling) {
        Sent before = sent.get(send.message());
        if (before != null && !before.operation().failed() && !send.operation().failed()) sentAgain.add(send.message());
        if (before == null || before.operation().failed() || send.committed() && !before.committed()) {
            sent.put(send.message(), send);
        }
        if (send.offset() != null && send.committed()) {
            place(send.operation().index(), send.offset(), send.message(), ruling);
        }
    }

    /** A poll returns only committed messages, whatever becomes of its own transaction. */
    void polled(Recorded operation, long offset, String message, Ruling ruling) {
        polled.merge(message, operation, (one, other) -> one.returned() <= other.returned() ? one : other);
        if (!operation.failed()) consumed.add(message);
        if (!operation.failed() && offset > polledTo) {
            polledTo = offset;
            polledToBy = operation.index();
        }
        place(operation.index(), offset, message, ruling);
    }

    private void place(long operation, long offset, String message, Ruling ruling) {
        Placed now = new Placed(message, offset, operation);
        Placed before = placed.putIfAbsent(offset, now);
        if (before != null && !before.message().equals(message)) {
            tell(
                    ruling,
                    "inconsistent-offsets",
                    "#" + before.operation() + " observed that offset " + offset + " of " + key + " has "
                            + before.message() + ", and #" + operation + " that it has " + message + ".",
                    before.operation(),
                    operation);
        }
        Placed other = places.putIfAbsent(message, now);
        if (other != null && other.offset() != offset) {
            tell(
                    ruling,
                    "duplicate",
                    message + " is in " + key + " twice, at offsets " + other.offset() + " and " + offset + ".",
                    other.operation(),
                    operation);
        }
    }

    /** The first message after this offset that certainly is there; null: none is. */
    @Nullable
    Placed after(long offset) {
        Map.Entry<Long, Placed> next = placed.higherEntry(offset);
        return next == null ? null : next.getValue();
    }

    /** Returns where a poll found the message of a send that got no offset; null if that is not known. */
    @Nullable
    Long offsetOf(String message) {
        Placed place = sentAgain.contains(message) ? null : places.get(message);
        return place == null ? null : (Long) place.offset();
    }

    boolean isCommitted(String message) {
        Sent send = sent.get(message);
        return send != null && send.committed();
    }

    /** The messages that must be in the log. */
    List<Sent> committed() {
        return sent.values().stream().filter(Sent::committed).toList();
    }

    /** Those of them that no poll returned, and none passed over. */
    List<Sent> unseen() {
        return committed().stream()
                .filter(send -> !consumed.contains(send.message()) && !passedOver(send))
                .toList();
    }

    boolean isSkippedByAll(Sent send) {
        return !consumed.contains(send.message()) && passedOver(send);
    }

    private boolean passedOver(Sent send) {
        return send.offset() != null && send.offset() <= polledTo && polledTo >= 0;
    }

    /** @param hidesPolls whether a consumer may have polled messages that the history does not show */
    void judge(Ruling ruling, boolean hidesPolls) {
        polled.forEach((message, reader) -> {
            Sent send = sent.get(message);
            String polls = "#" + reader.index() + " polled " + message + " from " + key;
            if (send == null) {
                tell(ruling, "phantom", polls + ", which no operation sent.", reader.index(), reader.index());
            } else if (send.operation().failed()) {
                tell(
                        ruling,
                        "aborted-read",
                        polls + ", though #" + send.operation().index() + " failed to send it.",
                        send.operation().index(),
                        reader.index());
            } else if (send.operation().invoked() > reader.returned()) {
                tell(
                        ruling,
                        "future-read",
                        polls + " before #" + send.operation().index() + " sent it.",
                        send.operation().index(),
                        reader.index());
            }
        });
        for (Sent send : committed()) {
            if (!isSkippedByAll(send)) continue;
            String missed = describe(send) + ", and no poll "
                    + (polled.containsKey(send.message()) ? "that succeeded " : "") + "returned it";
            if (hidesPolls) {
                ruling.doubt(missed + ", unless one without a recorded result did");
            } else {
                tell(
                        ruling,
                        "lost",
                        missed + ", though #" + polledToBy + " got as far as " + polledTo + ".",
                        send.operation().index(),
                        polledToBy);
            }
        }
    }

    /** {@code #4 sent 7 to k at offset 2}. */
    String describe(Sent send) {
        return "#" + send.operation().index() + " sent " + send.message() + " to " + key
                + (send.offset() == null ? "" : " at offset " + send.offset())
                + (send.operation().ok()
                        ? ""
                        : " in a transaction that has committed, since one of its messages was polled");
    }

    long messages() {
        return placed.size();
    }

    private void tell(Ruling ruling, String kind, String summary, long one, long other) {
        ruling.anomaly(kind, summary, key, List.of(one, other), List.of());
    }
}
