package io.minos.reports.serve;

import io.minos.reports.serve.page.Frame;
import io.minos.reports.serve.page.Links;
import io.minos.reports.serve.shelf.Contents;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Fields;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** Serves the runs below a directory on 127.0.0.1. It writes nothing, and answers no page that another host's script asks for. */
public final class ReportServer implements AutoCloseable {
    private static final int THREADS_MAX = 16;
    /** A page of another host, whose name leads here, may not read ours: it comes with its own name. */
    private static final Set<String> OUR_NAMES = Set.of("localhost", "127.0.0.1", "[::1]");
    /**
     * A report's own style and script work, and nothing else: it is of no origin, so that not even a script in it could read another
     * page or send anything.
     */
    private static final String REPORT_POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:; font-src data:; base-uri 'none'; form-action 'none'; "
                    + "frame-ancestors 'none'; sandbox allow-scripts allow-popups allow-popups-to-escape-sandbox";

    private static final String HTML = "text/html; charset=utf-8";
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final Map<String, String> TYPES = Map.ofEntries(
            Map.entry("html", HTML),
            Map.entry("json", "application/json"),
            Map.entry("sarif", "application/json"),
            Map.entry("jsonl", TEXT),
            Map.entry("log", TEXT),
            Map.entry("md", TEXT),
            Map.entry("txt", TEXT),
            Map.entry("xml", TEXT),
            Map.entry("yaml", TEXT),
            Map.entry("yml", TEXT),
            Map.entry("edn", TEXT));

    private final Site site;
    private final Server http;
    private final URI uri;

    private ReportServer(Path root, int port) throws IOException {
        site = new Site(root, InstantSource.system());
        QueuedThreadPool threads = new QueuedThreadPool(THREADS_MAX, 1);
        threads.setName("serve");
        threads.setDaemon(true);
        http = new Server(threads);
        HttpConfiguration configuration = new HttpConfiguration();
        configuration.setSendServerVersion(false);
        // names of runs may hold a percent sign or a backslash
        configuration.setUriCompliance(UriCompliance.DEFAULT.with(
                "names",
                UriCompliance.Violation.AMBIGUOUS_PATH_ENCODING,
                UriCompliance.Violation.SUSPICIOUS_PATH_CHARACTERS));
        ServerConnector connector = new ServerConnector(http, 1, 1, new HttpConnectionFactory(configuration));
        connector.setHost("127.0.0.1");
        connector.setPort(port);
        http.addConnector(connector);
        http.setHandler(new Pages());
        http.setErrorHandler((request, response, callback) -> {
            int status = response.getStatus();
            return send(
                    request,
                    response,
                    callback,
                    Site.problem(
                            status,
                            HttpStatus.isServerError(status)
                                    ? "Minos failed to make this page: "
                                            + request.getAttribute(ErrorHandler.ERROR_EXCEPTION)
                                    : "There is nothing at such an address: " + HttpStatus.getMessage(status) + "."));
        });
        start();
        uri = URI.create("http://127.0.0.1:" + connector.getLocalPort() + "/");
    }

    /**
     * Serves at return.
     *
     * @param port 0: any free one
     * @throws IOException there is no such directory, or the port cannot be had
     */
    public static ReportServer start(Path directory, int port) throws IOException {
        return new ReportServer(directory.toRealPath(), port);
    }

    private void start() throws IOException {
        try {
            http.start();
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException("the server does not start: " + e.getMessage(), e);
        }
    }

    public URI uri() {
        return uri;
    }

    /** What the pages are about. The first time all judgements are read. */
    public Contents contents() {
        return site.shelf().contents();
    }

    /** Returns when it is closed. */
    public void join() throws InterruptedException {
        http.join();
    }

    @Override
    public void close() {
        try {
            http.stop();
        } catch (Exception e) {
            throw new IllegalStateException("the server does not stop", e);
        }
    }

    private final class Pages extends Handler.Abstract {
        @Override
        public boolean handle(Request request, Response response, Callback callback) throws Exception {
            return send(request, response, callback, answer(request, response));
        }

        private Answer answer(Request request, Response response) throws Exception {
            if (!OUR_NAMES.contains(Request.getServerName(request).toLowerCase(Locale.ROOT))) {
                return Site.problem(
                        HttpStatus.FORBIDDEN_403,
                        "This server answers to names of this machine alone, such as localhost.");
            }
            if (!HttpMethod.GET.is(request.getMethod()) && !HttpMethod.HEAD.is(request.getMethod())) {
                response.getHeaders().put(HttpHeader.ALLOW, "GET, HEAD");
                return Site.problem(
                        HttpStatus.METHOD_NOT_ALLOWED_405, "Runs can be read here, and nothing can be changed.");
            }
            Fields query = Request.extractQueryParameters(request);
            return site.answer(
                    request.getHttpURI().getPath(),
                    query.stream().collect(Collectors.toMap(Fields.Field::getName, Fields.Field::getValues)));
        }
    }

    private static boolean send(Request request, Response response, Callback callback, Answer answer)
            throws IOException {
        HttpFields.Mutable headers = response.getHeaders();
        headers.put("X-Content-Type-Options", "nosniff");
        headers.put("Referrer-Policy", "no-referrer");
        headers.put("Cross-Origin-Resource-Policy", "same-origin");
        headers.put(HttpHeader.CACHE_CONTROL, "no-store");
        if (answer instanceof Answer.Page page) {
            response.setStatus(page.status());
            headers.put("Content-Security-Policy", Frame.POLICY + "; frame-ancestors 'none'");
            text(response, callback, HTML, page.html());
        } else if (answer instanceof Answer.Script script) {
            text(response, callback, "text/javascript; charset=utf-8", script.text());
        } else if (answer instanceof Answer.Moved moved) {
            Response.sendRedirect(request, response, callback, moved.address());
        } else if (answer instanceof Answer.Whole whole) {
            describe(headers, whole.file());
            stream(request, response, callback, out -> Files.copy(whole.file(), out));
        } else if (answer instanceof Answer.Zipped zipped) {
            headers.put(HttpHeader.CONTENT_TYPE, "application/zip");
            headers.put(attachment(zipped.run().getFileName() + ".zip"));
            stream(request, response, callback, out -> RunFiles.of(zipped.run()).zip(out));
        }
        return true;
    }

    private static void text(Response response, Callback callback, String type, String text) {
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, type);
        response.write(true, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)), callback);
    }

    private static void describe(HttpFields.Mutable headers, Path file) {
        String name = file.getFileName().toString();
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        headers.put("Content-Security-Policy", REPORT_POLICY);
        headers.put(HttpHeader.CONTENT_TYPE, type == null ? "application/octet-stream" : type);
        if (type == null) {
            headers.put(attachment(name));
        }
    }

    /** RFC 6266: any name, as UTF-8. */
    private static HttpField attachment(String name) {
        return new HttpField("Content-Disposition", "attachment; filename*=UTF-8''" + Links.word(name));
    }

    private interface Writing {
        void to(OutputStream out) throws IOException;
    }

    /** A file may be longer than the memory. */
    private static void stream(Request request, Response response, Callback callback, Writing writing) {
        if (HttpMethod.HEAD.is(request.getMethod())) {
            response.write(true, ByteBuffer.allocate(0), callback);
            return;
        }
        try {
            OutputStream out = Response.asBufferedOutputStream(request, response);
            writing.to(out);
            out.close(); // only now: what is cut off must not look whole
            callback.succeeded();
        } catch (IOException e) {
            callback.failed(e); // the reader left, or the file cannot be read on
        }
    }
}
