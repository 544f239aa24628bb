package io.minos.client.coverage;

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
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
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
    static final ApiSchema ETCD = new ApiSchema(
            List.of(RpcProto.getDescriptor(), LockProto.getDescriptor(), ElectionProto.getDescriptor()));

    /** An RPC with the fields of its request. */
    private record Method(int row, List<Field> fields) {}

    /**
     * @param values the row of each value, if it is an enum
     * @param fields its own, if it is a message
     */
    private record Field(FieldDescriptor descriptor, int row, Map<EnumValueDescriptor, Integer> values,
            List<Field> fields) {}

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
    private List<Field> fields(String path, Descriptor message, Map<Descriptor, List<Field>> known) {
        List<Field> fields = known.get(message);
        if (fields != null) {
            return fields;
        }
        fields = new ArrayList<>();
        known.put(message, fields);
        List<Integer> branches = new ArrayList<>();
        for (FieldDescriptor field : message.getFields()) {
            if (isBranch(field)) {
                branches.add(add(path + "." + field.getName()));
            } else {
                fields.add(field(path + "." + field.getName(), field, known));
            }
        }
        for (FieldDescriptor field : message.getFields()) { // after the branches' own rows, so that those stay together
            if (isBranch(field)) {
                fields.add(new Field(field, branches.remove(0), Map.of(), fields(path, field.getMessageType(), known)));
            }
        }
        return fields;
    }

    private Field field(String name, FieldDescriptor field, Map<Descriptor, List<Field>> known) {
        int row = add(name);
        Map<EnumValueDescriptor, Integer> values = new HashMap<>();
        if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
            if (!field.isRepeated()) {
                firstValues.add(name + "=" + field.getEnumType().getValues().get(0).getName());
            }
            field.getEnumType().getValues().forEach(value -> values.put(value, add(name + "=" + value.getName())));
        }
        boolean isMessage = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
        return new Field(field, row, values, isMessage ? fields(name, field.getMessageType(), known) : List.of());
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
            throw new IllegalArgumentException("no RPC takes a " + request.getDescriptorForType().getName());
        }
        BitSet rows = new BitSet(names.size());
        rows.set(method.row);
        collect(method.fields, request, executed, rows);
        return rows;
    }

    /** @param executed the response of the transaction that this message is or contains; null to take both branches */
    private static void collect(List<Field> fields, Message message, @Nullable TxnResponse executed, BitSet rows) {
        for (Field field : fields) {
            FieldDescriptor descriptor = field.descriptor;
            if (descriptor.isRepeated()) {
                collectRepeated(field, (List<?>) message.getField(descriptor), executed, rows);
            } else if (message.hasField(descriptor)) {
                rows.set(field.row);
                if (!field.values.isEmpty() || !field.fields.isEmpty()) {
                    collectValue(field, message.getField(descriptor), executed, rows);
                }
            } else if (!field.values.isEmpty()) { // an enum that is left out means its first value
                collectValue(field, descriptor.getDefaultValue(), null, rows);
            }
        }
    }

    private static void collectRepeated(Field field, List<?> elements, @Nullable TxnResponse executed, BitSet rows) {
        boolean isBranch = executed != null && isBranch(field.descriptor);
        if (isBranch && executed.getSucceeded() != (field.descriptor.getNumber() == TxnRequest.SUCCESS_FIELD_NUMBER)) {
            return;
        }
        for (int i = 0; i < elements.size(); i++) {
            if (isBranch && i >= executed.getResponsesCount()) {
                return;
            }
            rows.set(field.row);
            collectValue(field, elements.get(i), isBranch ? executed.getResponses(i).getResponseTxn() : null, rows);
        }
    }

    private static void collectValue(Field field, Object value, @Nullable TxnResponse executed, BitSet rows) {
        if (value instanceof Message message) {
            collect(field.fields, message, executed, rows);
        } else if (value instanceof EnumValueDescriptor constant && field.values.containsKey(constant)) {
            rows.set(field.values.get(constant));
        }
    }
}
