package io.minos.node.front.grpc;

import io.grpc.stub.StreamObserver;
import io.minos.node.front.RpcException;
import io.minos.node.outcome.EtcdError.Code;
import java.util.concurrent.CompletableFuture;

/**
 * The health that gRPC's probes ask for. As in etcd, the service without a name stands for all, and serves as long as anybody
 * answers: whether there is a leader, and room, {@code /health} says.
 */
final class ServingStatus {
    private static final HealthCheckResponse SERVING = HealthCheckResponse.newBuilder()
            .setStatus(HealthCheckResponse.ServingStatus.SERVING)
            .build();
    private static final HealthCheckResponse UNKNOWN = HealthCheckResponse.newBuilder()
            .setStatus(HealthCheckResponse.ServingStatus.SERVICE_UNKNOWN)
            .build();

    private ServingStatus() {}

    static CompletableFuture<HealthCheckResponse> check(HealthCheckRequest request) {
        return request.getService().isEmpty()
                ? CompletableFuture.completedFuture(SERVING)
                : CompletableFuture.failedFuture(new RpcException(Code.NOT_FOUND, "unknown service"));
    }

    /** It does not change: the stream stays open, and silent. */
    static void watch(HealthCheckRequest request, StreamObserver<HealthCheckResponse> out) {
        out.onNext(request.getService().isEmpty() ? SERVING : UNKNOWN);
    }
}
