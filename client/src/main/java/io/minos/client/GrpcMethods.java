package io.minos.client;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.protobuf.ProtoUtils;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the gRPC method of an {@link Rpc} in etcd's schema, by the type of its response. */
final class GrpcMethods {
    /** Requests are only written, and the prototype matters only for reading. */
    private static final MethodDescriptor.Marshaller<Message> REQUESTS =
            ProtoUtils.marshaller(Empty.getDefaultInstance());

    private static final Map<String, MethodDescriptor<Message, Message>> BY_PATH = new ConcurrentHashMap<>();

    private GrpcMethods() {}

    @SuppressWarnings("unchecked") // the response's marshaller is made from the Rpc's own answer
    static <R extends Message> MethodDescriptor<Message, R> of(Rpc<?, R> rpc) {
        return (MethodDescriptor<Message, R>) BY_PATH.computeIfAbsent(rpc.path(), path -> describe(rpc));
    }

    private static MethodDescriptor<Message, Message> describe(Rpc<?, ?> rpc) {
        Descriptors.Descriptor response = rpc.answer().getDescriptorForType();
        Descriptors.MethodDescriptor method = response.getFile().getServices().stream()
                .flatMap(service -> service.getMethods().stream())
                .filter(each -> each.getOutputType().equals(response) && each.isServerStreaming() == rpc.streamed())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("etcd's schema has no method for " + rpc.path()));
        return MethodDescriptor.newBuilder(REQUESTS, ProtoUtils.<Message>marshaller(rpc.answer()))
                .setFullMethodName(method.getService().getFullName() + "/" + method.getName())
                .setType(type(method))
                .build();
    }

    private static MethodType type(Descriptors.MethodDescriptor method) {
        if (method.isClientStreaming()) {
            return MethodType.BIDI_STREAMING;
        }
        return method.isServerStreaming() ? MethodType.SERVER_STREAMING : MethodType.UNARY;
    }
}
