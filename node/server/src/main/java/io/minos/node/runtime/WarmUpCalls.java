package io.minos.node.runtime;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RequestOp;
import io.minos.etcd.api.TxnRequest;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchRequest;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Makes the usual gRPC calls for {@link WarmUp}. It writes the frames itself, because the node has no gRPC client. */
final class WarmUpCalls {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int TIMEOUT_MILLIS = 30_000;

    private WarmUpCalls() {}

    static void make(URI client) throws IOException {
        ByteString key = ByteString.copyFromUtf8("a");
        var put = PutRequest.newBuilder().setKey(key).setValue(key).build();
        call(client, "KV/Put", put);
        call(
                client,
                "KV/Range",
                RangeRequest.newBuilder()
                        .setKey(key)
                        .setRangeEnd(key.concat(key))
                        .build());
        call(
                client,
                "KV/Txn",
                TxnRequest.newBuilder()
                        .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                        .build());
        call(
                client,
                "Watch/Watch",
                WatchRequest.newBuilder()
                        .setCreateRequest(
                                WatchCreateRequest.newBuilder().setKey(key).setStartRevision(1))
                        .build());
        for (String method : List.of(
                "Maintenance/Status",
                "Maintenance/HashKV",
                "Maintenance/Alarm",
                "Cluster/MemberList",
                "Lease/LeaseKeepAlive",
                "KV/Compact",
                "KV/DeleteRange")) {
            call(client, method, Empty.getDefaultInstance());
        }
    }

    /** Returns at the headers of the response, whatever they say. */
    private static void call(URI client, String method, Message request) throws IOException {
        String path = "/etcdserverpb." + method;
        // In HPACK: POST, http, the authority, the path, the content type and a deadline.
        String headers = "\203\206\1\1n\4" + (char) path.length() + path + "\17\20\20application/grpc"
                + "\0\14grpc-timeout\2" + "9S";
        try (var socket = new Socket(client.getHost(), client.getPort())) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            OutputStream out = socket.getOutputStream();
            out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.US_ASCII));
            out.write(frame(HEADERS, END_HEADERS, headers.getBytes(StandardCharsets.ISO_8859_1)));
            out.write(frame(
                    DATA,
                    END_STREAM,
                    ByteBuffer.allocate(5 + request.getSerializedSize())
                            .put((byte) 0)
                            .putInt(request.getSerializedSize())
                            .put(request.toByteArray())
                            .array()));
            var in = new DataInputStream(socket.getInputStream());
            for (int lengthAndType = in.readInt(); (lengthAndType & 0xff) != HEADERS; lengthAndType = in.readInt()) {
                in.skipNBytes(5L + (lengthAndType >>> 8));
            }
        }
    }

    private static byte[] frame(int type, int flags, byte[] payload) {
        return ByteBuffer.allocate(9 + payload.length)
                .putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(1)
                .put(payload)
                .array();
    }
}
