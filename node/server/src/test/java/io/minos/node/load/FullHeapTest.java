package io.minos.node.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.minos.etcd.api.AlarmMember;
import io.minos.etcd.api.AlarmRequest;
import io.minos.etcd.api.AlarmRequest.AlarmAction;
import io.minos.etcd.api.AlarmType;
import io.minos.etcd.api.CompactionRequest;
import io.minos.etcd.api.DefragmentRequest;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.KVGrpc;
import io.minos.etcd.api.KVGrpc.KVBlockingStub;
import io.minos.etcd.api.MaintenanceGrpc;
import io.minos.etcd.api.MaintenanceGrpc.MaintenanceBlockingStub;
import io.minos.etcd.api.PutRequest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** More data than a small heap holds, and a quota that is larger still. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class FullHeapTest {
    private static final int HEAP_MIB = 128;
    /** The dearest size there is: of its last region, the collector gives nobody else the rest. */
    private static final ByteString VALUE = ByteString.copyFrom(new byte[(1 << 20) + 1024]);

    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    @TempDir
    Path directory;

    @Test
    void node_raises_nospace_before_its_memory_is_gone_and_goes_on_after_the_upkeep() throws Exception {
        try (ChildNode node = ChildNode.start(directory, HEAP_MIB, "--quota-backend-bytes=" + (8L << 30))) {
            assertThat(node.log()).contains("or when data takes 48 MiB of its memory");
            ManagedChannel channel = node.connect();
            KVBlockingStub keys = KVGrpc.newBlockingStub(channel);
            MaintenanceBlockingStub upkeep = MaintenanceGrpc.newBlockingStub(channel);

            assertThat(putsUntilRefused(keys)).isBetween(20, 24);
            assertThat(node.metric("etcd_server_quota_backend_bytes")).isEqualTo(8L << 30);
            AlarmRequest ofSpace =
                    AlarmRequest.newBuilder().setAlarm(AlarmType.NOSPACE).build();
            List<AlarmMember> alarms = upkeep.alarm(ofSpace).getAlarmsList();
            assertThat(alarms).hasSize(1);

            long revision = keys.deleteRange(DeleteRangeRequest.newBuilder()
                            .setKey(ALL)
                            .setRangeEnd(ALL)
                            .build())
                    .getHeader()
                    .getRevision();
            keys.compact(CompactionRequest.newBuilder()
                    .setRevision(revision)
                    .setPhysical(true)
                    .build());
            upkeep.defragment(DefragmentRequest.getDefaultInstance());
            upkeep.alarm(ofSpace.toBuilder()
                    .setMemberID(alarms.get(0).getMemberID())
                    .setAction(AlarmAction.DEACTIVATE)
                    .build());
            assertThat(putsUntilRefused(keys))
                    .as("puts after compaction, defragmentation and disarming")
                    .isBetween(20, 24);
            channel.shutdownNow();
        }
    }

    private static int putsUntilRefused(KVBlockingStub keys) {
        for (int puts = 0; ; puts++) {
            try {
                keys.put(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k" + puts))
                        .setValue(VALUE)
                        .build());
            } catch (StatusRuntimeException refused) {
                assertThat(refused.getStatus().getCode())
                        .as(refused.toString())
                        .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
                assertThat(refused).hasMessageContaining("database space exceeded");
                return puts;
            }
        }
    }
}
