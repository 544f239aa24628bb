package io.minos.client;

import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A gRPC server that handles every method as a test says, and remembers the calls and connections that it had. */
final class ScriptedGrpcServer implements AutoCloseable {
    /** Is called for each request message. */
    interface Behaviour {
        void answer(Message request, ServerCall<Message, Message> call);
    }

    final List<String> methods = new CopyOnWriteArrayList<>();
    final List<Metadata> headers = new CopyOnWriteArrayList<>();
    final List<Message> requests = new CopyOnWriteArrayList<>();
    final Semaphore connected = new Semaphore(0);
    final Semaphore disconnected = new Semaphore(0);
    private final Server server;

    /** @param port 0 for any */
    ScriptedGrpcServer(int port, Message requestType, Behaviour behaviour) throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes attributes) {
                        connected.release();
                        return attributes;
                    }

                    @Override
                    public void transportTerminated(Attributes attributes) {
                        disconnected.release();
                    }
                })
                .fallbackHandlerRegistry(new HandlerRegistry() {
                    @Override
                    public ServerMethodDefinition<?, ?> lookupMethod(String name, String authority) {
                        return method(name, requestType, behaviour);
                    }
                })
                .build()
                .start();
    }

    private ServerMethodDefinition<Message, Message> method(String name, Message requestType, Behaviour behaviour) {
        var marshaller = ProtoUtils.marshaller(requestType);
        var method = MethodDescriptor.newBuilder(marshaller, marshaller)
                .setFullMethodName(name)
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                .build();
        return ServerMethodDefinition.create(method, (call, metadata) -> {
            methods.add(name);
            headers.add(metadata);
            call.request(Integer.MAX_VALUE);
            call.sendHeaders(new Metadata());
            return new ServerCall.Listener<Message>() {
                @Override
                public void onMessage(Message request) {
                    requests.add(request);
                    behaviour.answer(request, call);
                }
            };
        });
    }

    String url() {
        return "http://127.0.0.1:" + server.getPort();
    }

    @Override
    public void close() throws InterruptedException {
        server.shutdownNow().awaitTermination(20, TimeUnit.SECONDS);
    }
}
