package io.minos.scenarios.store.nats;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.CustomAction;
import io.minos.checker.workload.shape.RawBytes;
import io.minos.client.CallError;
import io.minos.client.CallFailedException;
import io.nats.client.Message;
import io.nats.client.impl.Headers;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Queues that deliver at least once. Each is a subject of a work-queue stream, with a replicated durable consumer. */
record WorkQueues(JetStreamApi api) {
    static final String WORKLOAD = "total-queue";

    private static final int NO_CONSUMER = 10014;
    private static final Duration ACK_WAIT = Duration.ofMillis(300);
    /** A run uses ever new queues, and each consumer is a Raft group. The messages outlive their consumer. */
    private static final Duration IDLE_MAX = Duration.ofSeconds(15);

    private static final String NUMBER = "Minos-Number";

    CustomAction answer(CustomAction request) {
        String queue = NatsKeys.encode(request.key()).replace(".", "==");
        String subject = NatsStreams.QUEUES + "." + queue;
        if (request.name().equals("dequeue")) {
            try {
                return request.answered(
                        dequeue(queue, subject).map(WorkQueues::value).orElse(null));
            } catch (CallFailedException e) {
                // The model would take an error that it does not know for an empty queue.
                throw Set.of(NatsStore.CONFLICT, "timeout", "connection")
                                .contains(e.error().name())
                        ? e
                        : new CallFailedException(
                                new CallError("unavailable", true, e.error().toString()));
            }
        }
        JsonNode value = request.value();
        api.publish(
                subject,
                value.isNumber() ? new Headers().put(NUMBER, "true") : new Headers(),
                RawBytes.of(value.asText()));
        return request.answered(null);
    }

    private static Object value(Message message) {
        String text = RawBytes.text(message.getData());
        boolean isNumber = message.hasHeaders() && message.getHeaders().containsKey(NUMBER) && text.matches("-?\\d+");
        return isNumber ? new BigInteger(text) : text;
    }

    private Optional<Message> dequeue(String queue, String subject) {
        // The consumer's replica may lag, so only the stream's leader can say that a queue is empty.
        Optional<JsonNode> last =
                api.find("STREAM.MSG.GET." + NatsStreams.QUEUES, Map.of("last_by_subj", subject), Bucket.NO_MESSAGE);
        if (last.isEmpty()
                || last.get().at("/message/seq").asLong()
                        <= consumer(queue, subject).at("/ack_floor/stream_seq").asLong()) {
            return Optional.empty();
        }
        Message message = api.pull(NatsStreams.QUEUES + "." + queue)
                .orElseThrow(() -> new CallFailedException(
                        new CallError(NatsStore.CONFLICT, true, "the remaining messages are in flight")));
        try {
            api.request(message.getReplyTo(), "+ACK".getBytes(StandardCharsets.UTF_8));
        } catch (CallFailedException unconfirmed) {
            // The message may be delivered again, which such a queue allows.
        }
        return Optional.of(message);
    }

    private JsonNode consumer(String queue, String subject) {
        String name = NatsStreams.QUEUES + "." + queue;
        return api.find("CONSUMER.INFO." + name, null, NO_CONSUMER)
                .orElseGet(() -> api.call(
                        "CONSUMER.CREATE." + name,
                        Map.of(
                                "stream_name",
                                NatsStreams.QUEUES,
                                "config",
                                Map.of(
                                        "durable_name",
                                        queue,
                                        "filter_subject",
                                        subject,
                                        "ack_policy",
                                        "explicit",
                                        "ack_wait",
                                        ACK_WAIT.toNanos(),
                                        "inactive_threshold",
                                        IDLE_MAX.toNanos()))));
    }
}
