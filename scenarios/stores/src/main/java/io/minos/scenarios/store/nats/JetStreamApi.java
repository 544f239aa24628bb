package io.minos.scenarios.store.nats;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.client.CallError;
import io.minos.client.CallFailedException;
import io.nats.client.Connection;
import io.nats.client.JetStreamOptions;
import io.nats.client.Message;
import io.nats.client.Subscription;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Requests of JetStream's JSON API, several of which jnats lacks. Each throws {@link CallFailedException} if it is
 * refused or has no response.
 */
record JetStreamApi(Connection connection, Duration timeout) {
    static final ObjectMapper JSON = new ObjectMapper();

    private static final String PREFIX = "$JS.API.";
    private static final int NO_RESPONDERS = 503;

    /** @param body anything that Jackson writes as an object */
    JsonNode call(String method, Object body) {
        return find(method, body, 0).orElseThrow();
    }

    /** Returns nothing if the server answers with the error code for something that is missing. */
    Optional<JsonNode> find(String method, @Nullable Object body, int missing) {
        JsonNode response = Bucket.send(
                false,
                () -> JSON.readTree(request(PREFIX + method, body == null ? new byte[0] : JSON.writeValueAsBytes(body))
                        .getData()));
        JsonNode error = response.path("error");
        if (error.isMissingNode()) {
            return Optional.of(response);
        } else if (missing != 0 && error.path("err_code").asInt() == missing) {
            return Optional.empty();
        }
        throw new CallFailedException(new CallError(
                "error-" + error.path("err_code"),
                true,
                error.path("description").asText()));
    }

    JsonNode info(String stream) {
        return call("STREAM.INFO." + stream, Map.of());
    }

    /** Returns the message's sequence number. */
    long publish(String subject, Headers headers, byte[] data) {
        return Bucket.send(
                        true,
                        () -> connection
                                .jetStream(JetStreamOptions.builder()
                                        .requestTimeout(timeout)
                                        .build())
                                .publish(subject, headers, data))
                .getSeqno();
    }

    /** Returns the consumer's next message, if it has one now. */
    Optional<Message> pull(String consumer) {
        byte[] request = "{\"batch\":1,\"no_wait\":true}".getBytes(StandardCharsets.UTF_8);
        return Optional.of(request(PREFIX + "CONSUMER.MSG.NEXT." + consumer, request))
                .filter(message -> !message.isStatusMessage());
    }

    /** Returns the first reply, which may be a status. */
    Message request(String subject, byte[] data) {
        return Bucket.send(false, () -> {
            Subscription inbox = connection.subscribe(connection.createInbox());
            try {
                connection.publish(subject, inbox.getSubject(), data);
                return next(inbox);
            } finally {
                inbox.unsubscribe();
            }
        });
    }

    /** Reads a backup of the stream to its end, and returns its size in bytes. */
    long backUp(String stream) {
        return Bucket.send(false, () -> {
            Subscription inbox = connection.subscribe(connection.createInbox());
            // The consumers of scans come and go, and one that is gone would fail the backup.
            call(
                    "STREAM.SNAPSHOT." + stream,
                    Map.of("deliver_subject", inbox.getSubject(), "jsck", true, "no_consumers", true));
            long bytes = 0;
            Message chunk = next(inbox);
            for (; chunk.getData().length > 0; chunk = next(inbox)) {
                bytes += chunk.getData().length;
                if (chunk.getReplyTo() != null) {
                    connection.publish(chunk.getReplyTo(), new byte[0]);
                }
            }
            if (bytes == 0 || (chunk.isStatusMessage() && chunk.getStatus().getCode() >= 400)) {
                throw new IOException("the backup ended after " + bytes + " bytes: " + chunk.getStatus());
            }
            return bytes;
        });
    }

    private Message next(Subscription inbox) throws IOException, InterruptedException {
        Message message = inbox.nextMessage(timeout);
        if (message == null) {
            throw new IOException("timeout while waiting for a reply");
        } else if (message.isStatusMessage() && message.getStatus().getCode() == NO_RESPONDERS) {
            throw new IOException(Bucket.NO_RESPONDERS);
        }
        return message;
    }
}
