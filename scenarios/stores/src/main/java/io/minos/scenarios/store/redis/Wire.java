package io.minos.scenarios.store.redis;

import io.minos.checker.workload.shape.RawBytes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultJedisSocketFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** A connection to a server or a Sentinel. Nothing is sent twice. */
final class Wire implements AutoCloseable {
    private static final int AROUND = 3;

    private final Socket socket;
    private final Connection connection;

    /** @throws JedisConnectionException nobody accepts there */
    Wire(InetSocketAddress address, Duration timeout) {
        int millis = Math.toIntExact(timeout.toMillis());
        JedisClientConfig config = DefaultJedisClientConfig.builder()
                .timeoutMillis(millis)
                .protocol(RedisProtocol.RESP2)
                .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
                .build();
        var server = new HostAndPort(address.getAddress().getHostAddress(), address.getPort());
        socket = new DefaultJedisSocketFactory(server, config).createSocket();
        // After an abort Jedis would connect again, and send the rest of a transaction without its MULTI.
        connection = new Connection(() -> socket, config);
        connection.connect();
    }

    /** One command: null, a Long, a text, or a list of such. */
    Object ask(Command command, String... words) {
        connection.sendCommand(command, encoded(List.of(words)));
        return decoded(connection.getOne());
    }

    /**
     * What a transaction was told.
     *
     * @param role of the server at that moment
     * @param answers one for each command; a {@link JedisDataException} for a command that failed while it ran
     */
    record Told(Role role, List<Object> answers) {}

    Role role() {
        return Role.of(ask(Command.ROLE));
    }

    /**
     * All of them at one moment.
     *
     * @throws JedisDataException the server refused to queue one, and did none
     */
    Told together(List<List<String>> commands) {
        connection.sendCommand(Command.MULTI);
        connection.sendCommand(Command.ROLE);
        commands.forEach(words ->
                connection.sendCommand(Command.valueOf(words.get(0)), encoded(words.subList(1, words.size()))));
        connection.sendCommand(Command.EXEC);
        List<Object> replies = connection.getMany(commands.size() + AROUND);
        for (Object reply : replies) {
            if (reply instanceof JedisDataException refused) {
                throw refused;
            }
        }
        List<?> answers = (List<?>) decoded(replies.get(replies.size() - 1));
        return new Told(Role.of(answers.get(0)), new ArrayList<>(answers.subList(1, answers.size())));
    }

    private static Object decoded(Object reply) {
        return reply instanceof List<?> list
                ? list.stream().map(Wire::decoded).toList()
                : reply instanceof byte[] bytes ? RawBytes.text(bytes) : reply;
    }

    private static byte[][] encoded(List<String> words) {
        return words.stream().map(RawBytes::of).toArray(byte[][]::new);
    }

    /** Closes the socket from any thread, and returns whether it was open. */
    boolean abort() {
        try (socket) {
            return !socket.isClosed();
        } catch (IOException e) {
            return true;
        }
    }

    /** Never fails: what became of a request is known by now, and must not be told anew. */
    @Override
    public void close() {
        try {
            connection.close();
        } catch (JedisException e) {
            // it was broken before
        }
    }
}
