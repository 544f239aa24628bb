package io.minos.client.coverage;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.minos.etcd.api.ElectionProto;
import io.minos.etcd.api.LockProto;
import io.minos.etcd.api.RpcProto;
import io.minos.etcd.api.TxnRequest;
import io.minos.etcd.api.TxnResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the rows of the coverage table from the protobuf descriptors, and finds the rows that a request has.
 *
 * <p>A field's name is its path from the RPC. The operations of a transaction have one set of rows, such as
 * {@code Txn.request_put.lease}, in whichever branch and at whichever depth they are. Immutable once built.
 */
final class ApiSchema {
    static final ApiSchema ETCD =
            new ApiSchema(List.of(RpcProto.getDescriptor(), LockProto.getDescriptor(), ElectionProto.getDescriptor()));

    /** An RPC with the fields of its request. */
    private record Method(int row, MessageRows request) {}

    private final List<String> names = new ArrayList<>();
    private final Set<String> firstValues = new HashSet<>();
    /** By the type of the request. Leader and Observe share theirs, and only the second is a stream. */
    private final Map<Descriptor, Method> calls = new HashMap<>();

    private final Map<Descriptor, Method> streams = new HashMap<>();

    private ApiSchema(List<FileDescriptor> files) {
        for (FileDescriptor file : files) {
            for (ServiceDescriptor service : file.getServices()) {
                for (MethodDescriptor rpc : service.getMethods()) {
                    Descriptor request = rpc.getInputType();
                    Method method = new Method(add(rpc.getName()), fields(rpc.getName(), request, new HashMap<>()));
                    (rpc.isServerStreaming() ? streams : calls).put(request, method);
                    (rpc.isServerStreaming() ? calls : streams).putIfAbsent(request, method);
                }
            }
        }
    }

    private int add(String name) {
        names.add(name);
        return names.size() - 1;
    }

    /** A message type that an RPC has had before shares the rows of its first place, which ends the recursion. */
    private MessageRows fields(String path, Descriptor type, Map<Descriptor, MessageRows> known) {
        if (known.containsKey(type)) {
            return known.get(type);
        }
        MessageRows message = new MessageRows();
        known.put(type, message);
        Map<FieldDescriptor, Integer> branches = new LinkedHashMap<>();
        for (FieldDescriptor field : type.getFields()) {
            if (isBranch(field)) {
                branches.put(field, add(path + "." + field.getName()));
            } else {
                message.add(field(path + "." + field.getName(), field, known), field.isRepeated());
            }
        }
        branches.forEach((field, row) -> message.add(
                new MessageRows.Field(
                        field.getNumber(), row, Map.of(), fields(path, field.getMessageType(), known), true),
                true));
        return message;
    }

    private MessageRows.Field field(String name, FieldDescriptor field, Map<Descriptor, MessageRows> known) {
        int row = add(name);
        Map<Integer, Integer> values = new HashMap<>();
        if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
            for (EnumValueDescriptor value : field.getEnumType().getValues()) {
                values.put(value.getNumber(), add(name + "=" + value.getName()));
                if (value.getNumber() == 0 && !field.isRepeated()) {
                    firstValues.add(name + "=" + value.getName());
                }
            }
        }
        boolean isMessage = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
        return new MessageRows.Field(
                field.getNumber(), row, values, isMessage ? fields(name, field.getMessageType(), known) : null, false);
    }

    private static boolean isBranch(FieldDescriptor field) {
        return field.getContainingType().equals(TxnRequest.getDescriptor())
                && field.getNumber() != TxnRequest.COMPARE_FIELD_NUMBER;
    }

    /** Returns the name of each row, by its number. */
    List<String> names() {
        return List.copyOf(names);
    }

    /** Returns whether the row is the first value of an enum, which is its default. */
    boolean isFirstValue(String name) {
        return firstValues.contains(name);
    }

    /** Returns the rows of a request. */
    BitSet rowsOf(Message request, boolean streamed) {
        return rowsOf((streamed ? streams : calls).get(request.getDescriptorForType()), request, null);
    }

    /** Returns the rows of those parts of a transaction that the store executed: not the other branches. */
    BitSet executedRowsOf(TxnRequest request, TxnResponse response) {
        return rowsOf(calls.get(TxnRequest.getDescriptor()), request, response);
    }

    private BitSet rowsOf(@Nullable Method method, Message request, @Nullable TxnResponse executed) {
        if (method == null) {
            throw new IllegalArgumentException(
                    "no RPC takes a " + request.getDescriptorForType().getName());
        }
        BitSet rows = new BitSet(names.size());
        rows.set(method.row);
        try {
            method.request.collect(CodedInputStream.newInstance(request.toByteArray()), executed, rows);
        } catch (IOException e) {
            throw new IllegalStateException("protobuf cannot read what it wrote", e);
        }
        return rows;
    }
}
