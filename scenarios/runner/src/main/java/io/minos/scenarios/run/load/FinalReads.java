package io.minos.scenarios.run.load;

import com.google.protobuf.ByteString;
import io.minos.client.operation.ApiJson;
import io.minos.client.operation.Operation;
import io.minos.etcd.api.RangeRequest;
import io.minos.scenarios.scenario.etcd.api.RequestDraw;
import java.util.ArrayList;
import java.util.List;

/** What is read in the end, and in which order. */
public final class FinalReads {
    public record FinalRead(String node, Operation.FinalRead operation) {}

    private FinalReads() {}

    /** Returns a linearizable read of all keys of a key space, which a node answers from its own state. */
    public static Operation ofKeySpace(String space) {
        return Operation.request(ApiJson.call(space, space.endsWith("/") ? RequestDraw.everything(space)
                : RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(space)).build()));
    }

    /** Linearizable reads of everything through each node first: then each has applied all there is, and tells its own state. */
    public static List<FinalRead> of(List<String> nodes, List<String> prefixes) {
        List<FinalRead> reads = new ArrayList<>();
        for (boolean serializable : new boolean[] {false, true}) {
            for (String node : nodes) {
                prefixes.forEach(prefix -> reads.add(new FinalRead(node, new Operation.FinalRead(prefix, serializable))));
            }
        }
        return reads;
    }
}
