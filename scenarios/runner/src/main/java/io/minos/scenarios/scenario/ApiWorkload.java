package io.minos.scenarios.scenario;

import io.minos.checker.history.ApiCall;
import io.minos.scenarios.generator.Generator;
import io.minos.scenarios.generator.api.ApiGenerator;
import io.minos.scenarios.generator.api.RequestDraw;
import java.util.List;

/**
 * Any request that etcd's schema allows, on a few keys that live for the whole run.
 *
 * @param largeValues whether values near etcd's limit of 1.5 MiB are written
 * @param revisionsInWrites whether a transaction that writes may also read at a revision
 * @param putAndDelete whether a transaction may put and delete one key in a way that etcd fails to refuse
 */
public record ApiWorkload(int share, int keys, boolean largeValues, boolean revisionsInWrites, boolean putAndDelete)
        implements Workload.OfCalls {
    public ApiWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.txnKeys("keys", keys, 1);
    }

    public ApiWorkload() {
        this(4, 10, false, true, false);
    }

    @Override
    public List<String> asks() {
        return ApiCall.NAMES;
    }

    @Override
    public String prefix() {
        return RequestDraw.LAST_SPACE;
    }

    @Override
    public Generator generator() {
        return ApiGenerator.of(new ApiGenerator.Options(keys, largeValues, revisionsInWrites, putAndDelete));
    }

    @Override
    public Workload smaller() {
        return keys == 1 ? this : new ApiWorkload(share, keys / 2, largeValues, revisionsInWrites, putAndDelete);
    }
}
