package io.minos.node.front.grpc;

import io.minos.node.front.RpcException;
import io.minos.node.outcome.EtcdError.Code;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpFields;
import org.jspecify.annotations.Nullable;

/**
 * What a call's headers ask for.
 *
 * @param requiresLeader etcd's {@code hasleader}: an answer from a member without a leader would be of no use
 */
record CallHeaders(Encoding encoding, Optional<Long> timeoutNanos, boolean requiresLeader) {
    private static final Pattern TIMEOUT = Pattern.compile("([0-9]{1,8})([HMSmun])");
    private static final Map<String, TimeUnit> UNITS = Map.of(
            "H",
            TimeUnit.HOURS,
            "M",
            TimeUnit.MINUTES,
            "S",
            TimeUnit.SECONDS,
            "m",
            TimeUnit.MILLISECONDS,
            "u",
            TimeUnit.MICROSECONDS,
            "n",
            TimeUnit.NANOSECONDS);

    /** @throws RpcException if it cannot be done as asked */
    static CallHeaders of(HttpFields fields) {
        return new CallHeaders(
                encoding(fields.get("grpc-encoding")),
                timeoutNanos(fields.get("grpc-timeout")),
                "true".equals(fields.get("hasleader")));
    }

    private static Encoding encoding(@Nullable String name) {
        return Encoding.named(name)
                .orElseThrow(() -> new RpcException(
                        Code.UNIMPLEMENTED, "grpc: Decompressor is not installed for grpc-encoding \"" + name + "\""));
    }

    private static Optional<Long> timeoutNanos(@Nullable String header) {
        if (header == null) {
            return Optional.empty();
        }
        Matcher timeout = TIMEOUT.matcher(header);
        if (!timeout.matches()) {
            throw new RpcException(Code.INTERNAL, "malformed time-out: " + header);
        }
        return Optional.of(UNITS.get(timeout.group(2)).toNanos(Long.parseLong(timeout.group(1))));
    }
}
