package io.minos.scenarios.generator.api;

import com.google.protobuf.Message;
import io.minos.etcd.api.RangeRequest;
import java.util.random.RandomGenerator;

/** @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator} */
@Deprecated
public final class RequestDraw {
    public static final String LAST_SPACE = io.minos.scenarios.etcd.internal.api.RequestDraw.LAST_SPACE;

    private final io.minos.scenarios.etcd.internal.api.RequestDraw moved;

    public RequestDraw(String space, int keys, Observations seen, long serial, RandomGenerator random) {
        moved = new io.minos.scenarios.etcd.internal.api.RequestDraw(space, keys, seen.moved(), serial, random);
    }

    public static RangeRequest everything(String space) {
        return io.minos.scenarios.etcd.internal.api.RequestDraw.everything(space);
    }

    public RangeRequest everything() {
        return moved.everything();
    }

    public Message any() {
        return moved.any();
    }

    public long lease() {
        return moved.lease();
    }
}
