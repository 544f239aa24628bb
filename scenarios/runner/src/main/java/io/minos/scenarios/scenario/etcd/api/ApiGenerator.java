package io.minos.scenarios.scenario.etcd.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.checker.history.ApiCall;
import io.minos.checker.workload.Magnitudes;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.ApiJson;
import io.minos.client.operation.Operation;
import io.minos.etcd.api.KeyValue;
import io.minos.etcd.api.LeaseGrantRequest;
import io.minos.etcd.api.LeaseRevokeRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RangeResponse;
import io.minos.scenarios.scenario.generator.Generator;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The generator of the workload {@code api}: drawn requests, the further pages of a range that had more, leases, and
 * now and then a read of all keys.
 *
 * @param serial how many requests it has drawn
 * @param followUp what to send next because of a response; null: nothing
 */
public record ApiGenerator(
        Options options,
        Observations seen,
        long serial,
        @Nullable Message followUp) implements Generator {
    /** The default of etcd's {@code --max-request-bytes}. */
    private static final int REQUEST_BYTES_MAX = 3 << 19;
    /** etcd's gRPC server reads messages up to so much above that limit. */
    private static final int GRPC_OVERHEAD_BYTES = 512 << 10;

    private static final int LEASES_MAX = 3;
    /** Longer than any run, whatever its clocks do: these leases end only by revocation. */
    private static final long TTL_SECONDS = 900_000_000;

    private static final long TTL_SECONDS_MAX = 9_000_000_000L;

    /** The parameters of the workload; docs/reference/workloads.md explains them. */
    public record Options(int keys, boolean largeValues, boolean revisionsInWrites, boolean putAndDelete) {}

    public static ApiGenerator of(Options options) {
        return new ApiGenerator(options, Observations.NONE, 0, null);
    }

    @Override
    public Step next(RandomGenerator random) {
        return new Step(
                ApiJson.call(RequestDraw.LAST_SPACE, followUp == null ? draw(random) : followUp),
                new ApiGenerator(options, seen, serial + 1, null));
    }

    private Message draw(RandomGenerator random) {
        RequestDraw draw = new RequestDraw(RequestDraw.LAST_SPACE, options.keys(), seen, serial, random);
        int kind = random.nextInt(1000);
        if (kind < 50) {
            return RequestDraw.everything(RequestDraw.LAST_SPACE);
        } else if (kind < 90 || seen.leases().isEmpty() && kind < 200) {
            return random.nextInt(LEASES_MAX + 1) >= seen.leases().size()
                    ? grant(draw, random)
                    : LeaseRevokeRequest.newBuilder().setID(draw.lease()).build();
        } else if (kind >= (options.largeValues() ? 995 : 999)) {
            return draw.put(largeSize(random));
        }
        return draw.any(options.revisionsInWrites(), options.putAndDelete());
    }

    private int largeSize(RandomGenerator random) {
        int kind = options.largeValues() ? random.nextInt(5) : 0;
        if (kind == 4) {
            return (int) Magnitudes.upTo(REQUEST_BYTES_MAX >> 10, random) << 10;
        }
        return REQUEST_BYTES_MAX + (kind == 0 ? 1 : kind == 1 ? GRPC_OVERHEAD_BYTES : -random.nextInt(4096));
    }

    /** The id is new, or the server's to choose, or one that was used before. */
    private LeaseGrantRequest grant(RequestDraw draw, RandomGenerator random) {
        int kind = random.nextInt(10);
        long used = draw.lease();
        long id = kind < 5 || used == Observations.FIRST_LEASE
                ? Magnitudes.spread(Observations.FIRST_LEASE + 1 + serial, random)
                : kind < 8 ? 0 : used;
        long ttl = random.nextInt(10) > 0
                ? TTL_SECONDS + Magnitudes.upTo(TTL_SECONDS_MAX - TTL_SECONDS, random)
                : TTL_SECONDS_MAX
                        - 1
                        + Magnitudes.upTo(random.nextInt(3) > 0 ? 2 : Long.MAX_VALUE - TTL_SECONDS_MAX, random);
        return LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl).build();
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        Message next = followUp;
        if (outcome instanceof Outcome.Ok<Answer> ok
                && ok.value().told() instanceof ApiCall call
                && hasNextPage(call)) {
            next = nextPage(call, ok.value().facts().revision());
        } else if (outcome instanceof Outcome.Info) {
            // The sooner a read shows what became of it, the fewer states the check has to consider.
            next = RequestDraw.everything(RequestDraw.LAST_SPACE);
        }
        return new ApiGenerator(options, seen.after(operation.asked(), outcome), serial, next);
    }

    private static boolean hasNextPage(ApiCall call) {
        JsonNode response = Objects.requireNonNull(call.response());
        return response.has("more")
                && response.has("kvs")
                && !call.request().has("sort_order")
                && !call.request().has("sort_target");
    }

    /** Continues after the last key, at the revision of the first page. */
    private static RangeRequest nextPage(ApiCall call, long revision) {
        RangeRequest.Builder page = ApiJson.merge(call.request(), RangeRequest.newBuilder());
        List<KeyValue> kvs = ApiJson.merge(Objects.requireNonNull(call.response()), RangeResponse.newBuilder())
                .getKvsList();
        ByteString after = kvs.get(kvs.size() - 1).getKey().concat(Operands.bytes("\0"));
        // A store that ignores the start of a range must not keep the workload on one range for ever.
        boolean advances = ByteString.unsignedLexicographicalComparator().compare(after, page.getKey()) > 0;
        return page.setKey(after)
                .setLimit(advances ? page.getLimit() : 0)
                .setRevision(page.getRevision() > 0 ? page.getRevision() : revision)
                .build();
    }
}
