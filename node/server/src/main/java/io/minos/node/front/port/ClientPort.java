package io.minos.node.front.port;

import io.minos.node.front.Backend;
import io.minos.node.front.Front;
import io.minos.node.front.Limits;
import io.minos.node.front.OpenStreams;
import io.minos.node.front.UnsentBytes;
import io.minos.node.front.V2Backend;
import io.minos.node.front.gateway.Gateway;
import io.minos.node.front.gateway.Pages;
import io.minos.node.front.grpc.GrpcHandler;
import io.minos.node.front.http.Answers;
import io.minos.node.front.v2.V2Routes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * The node's client port: serves a {@link Backend} as etcd's gRPC API over HTTP/2, and beside it as etcd's JSON
 * gateway, with health, version and metrics, over HTTP/1.1 as well.
 */
public final class ClientPort {
    /** Two: one large answer being encoded must not hold up all the small ones. */
    private static final int ANSWERING_THREADS = 2;

    private ClientPort() {}

    /**
     * See {@link Front#bind}.
     *
     * @param v2 if the v2 API is enabled
     * @param corsOrigins the allowed origins; an empty list allows all
     */
    public static Front bind(Front.Options options, Backend backend, Optional<V2Backend> v2, List<String> corsOrigins)
            throws IOException {
        OpenStreams streams = new OpenStreams(UnsentBytes.ofThisProcess());
        ExecutorService answering = answeringThreads();
        Limits limits = new Limits(options.requestBytesMax(), options.connections());
        GrpcHandler grpc = new GrpcHandler(
                backend, limits, answering, streams, options.electionTimeout().toMillis());
        Optional<V2Routes> v2Routes = v2.map(enabled -> new V2Routes(enabled, backend, limits, answering));
        Gateway gateway = new Gateway(backend, v2Routes, limits, answering, streams, corsOrigins);
        return Front.bind(
                options,
                new Front.Served(
                        new Handler.Sequence(grpc, gateway),
                        new Pages(backend, answering),
                        ClientPort::plainError,
                        streams,
                        answering,
                        () -> v2Routes.ifPresent(V2Routes::endWatches)));
    }

    /** As terse as Go's server. */
    private static boolean plainError(Request request, Response response, Callback callback) {
        int status = response.getStatus();
        Answers.textError(response, status, status + " " + HttpStatus.getMessage(status), callback);
        return true;
    }

    /** Once shut down it swallows what comes: the connections are about to be cut. */
    private static ExecutorService answeringThreads() {
        AtomicInteger number = new AtomicInteger();
        ThreadFactory daemons = task -> {
            Thread thread = new Thread(task, "front-answer-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
        return new ThreadPoolExecutor(
                ANSWERING_THREADS,
                ANSWERING_THREADS,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                daemons,
                new ThreadPoolExecutor.DiscardPolicy());
    }
}
