package io.minos.scenarios.store.etcd;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.minos.client.EtcdClient;
import io.minos.client.Outcome;
import io.minos.client.Rpc;

/** The call {@code Maintenance.Downgrade}, which came after etcd 3.4 and so is not in Minos's schema. */
final class Downgrade {
    private static final Descriptors.FileDescriptor SCHEMA = schema("""
            name: "downgrade.proto" package: "etcdserverpb" syntax: "proto3"
            message_type {
              name: "DowngradeRequest"
              enum_type { name: "Action" value { name: "VALIDATE" number: 0 } value { name: "ENABLE" number: 1 } }
              field { name: "action" number: 1 type: TYPE_ENUM type_name: "Action" }
              field { name: "version" number: 2 type: TYPE_STRING }
            }
            message_type { name: "DowngradeResponse" }
            service {
              name: "Maintenance"
              method { name: "Downgrade" input_type: "DowngradeRequest" output_type: "DowngradeResponse" }
            }
            """);
    private static final Rpc<DynamicMessage, DynamicMessage> RPC = new Rpc<>("/v3/maintenance/downgrade",
            DynamicMessage.getDefaultInstance(SCHEMA.findMessageTypeByName("DowngradeResponse")),
                    request -> false, false);

    private Downgrade() {}

    /** Tells the cluster to go down to a version such as {@code 3.5}. */
    static Outcome<?> enable(EtcdClient member, String version) {
        Descriptors.Descriptor type = SCHEMA.findMessageTypeByName("DowngradeRequest");
        Descriptors.FieldDescriptor action = type.findFieldByName("action");
        return member.await(RPC, DynamicMessage.newBuilder(type)
                .setField(action, action.getEnumType().findValueByName("ENABLE"))
                .setField(type.findFieldByName("version"), version).build());
    }

    private static Descriptors.FileDescriptor schema(String text) {
        try {
            return Descriptors.FileDescriptor.buildFrom(
                    TextFormat.parse(text, FileDescriptorProto.class), new Descriptors.FileDescriptor[0]);
        } catch (TextFormat.ParseException | Descriptors.DescriptorValidationException e) {
            throw new IllegalStateException("the schema of Downgrade is wrong", e);
        }
    }
}
