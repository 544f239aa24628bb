package io.minos.node.transport;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.io.Transport;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;

/** etcd's URLs of Unix sockets: {@code unix://localhost:2380} is the socket {@code localhost:2380} in the working directory. */
public final class UnixUrls {
    private UnixUrls() {}

    public static boolean isOne(URI url) {
        return url.getScheme().equals("unix");
    }

    /** Listens there when it is started. A socket that a killed process has left is in nobody's way. */
    public static UnixDomainServerConnector connector(URI url, Server server, ConnectionFactory... protocols) {
        UnixDomainServerConnector connector = new UnixDomainServerConnector(server, 0, 1, protocols) {
            @Override
            protected void doStart() throws Exception {
                deleteSocket(getUnixDomainPath());
                super.doStart();
            }
        };
        connector.setUnixDomainPath(Path.of(url.getAuthority()));
        return connector;
    }

    /** And nothing else that has its name. */
    private static void deleteSocket(Path path) throws IOException {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)
                && Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                        .isOther()) {
            Files.delete(path);
        }
    }

    /** A request to a path at a peer's URL, of whichever kind. */
    static Request post(HttpClient client, URI url, String path) {
        return isOne(url)
                ? client.POST("http://" + url.getAuthority() + path)
                        .transport(new Transport.TCPUnix(Path.of(url.getAuthority())))
                : client.POST(url.resolve(path));
    }
}
