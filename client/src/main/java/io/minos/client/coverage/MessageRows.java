package io.minos.client.coverage;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.minos.etcd.api.TxnRequest;
import io.minos.etcd.api.TxnResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one message type's fields. It finds them in the serialized message, which has only the fields that are
 * set: that is several times faster than asking protobuf's reflection for each. Not changed once the schema is built.
 */
final class MessageRows {
    /**
     * @param values the row of each value by its number, if it is an enum
     * @param message its own fields, if it is a message
     * @param isBranch whether it is the success or the failure branch of a transaction
     */
    record Field(
            int number,
            int row,
            Map<Integer, Integer> values,
            @Nullable MessageRows message,
            boolean isBranch) {}

    private final List<@Nullable Field> byNumber = new ArrayList<>();
    /** The enums that are not repeated. One that is left out means its first value. */
    private final List<Field> enums = new ArrayList<>();

    void add(Field field, boolean isRepeated) {
        while (byNumber.size() <= field.number) {
            byNumber.add(null);
        }
        byNumber.set(field.number, field);
        if (!field.values.isEmpty() && !isRepeated) {
            enums.add(field);
        }
    }

    /**
     * Reads a message to its end, and sets the rows that it has.
     *
     * @param executed the response of the transaction that this message is or contains; null to take both branches
     */
    void collect(CodedInputStream in, @Nullable TxnResponse executed, BitSet rows) throws IOException {
        int enumsSeen = 0;
        int operations = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            Field field = number < byNumber.size() ? byNumber.get(number) : null;
            boolean isPaired = field != null && field.isBranch && executed != null;
            if (field == null || (isPaired && !wasExecuted(number, operations, executed))) {
                in.skipField(tag);
                continue;
            }
            rows.set(field.row);
            if (field.message != null) {
                int outer = in.pushLimit(in.readRawVarint32());
                TxnResponse inner =
                        isPaired ? executed.getResponses(operations++).getResponseTxn() : executed;
                field.message.collect(in, inner, rows);
                in.popLimit(outer);
            } else if (field.values.isEmpty()) {
                in.skipField(tag);
            } else if (WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_VARINT) {
                setValue(field, in.readEnum(), rows);
                enumsSeen |= enumBit(field);
            } else {
                collectPacked(field, in, rows);
            }
        }
        for (int i = 0; i < enums.size(); i++) {
            if ((enumsSeen & (1 << i)) == 0) {
                setValue(enums.get(i), 0, rows);
            }
        }
    }

    private static boolean wasExecuted(int branch, int operation, TxnResponse response) {
        return response.getSucceeded() == (branch == TxnRequest.SUCCESS_FIELD_NUMBER)
                && operation < response.getResponsesCount();
    }

    private int enumBit(Field field) {
        for (int i = 0; i < enums.size(); i++) {
            if (enums.get(i).number == field.number) {
                return 1 << i;
            }
        }
        return 0;
    }

    private static void collectPacked(Field field, CodedInputStream in, BitSet rows) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        while (!in.isAtEnd()) {
            setValue(field, in.readEnum(), rows);
        }
        in.popLimit(outer);
    }

    private static void setValue(Field field, int number, BitSet rows) {
        Integer row = field.values.get(number);
        if (row != null) {
            rows.set(row);
        }
    }
}
