package io.minos.node.transport;

import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/** Jetty's default for dialing with TLS, which reads the system's certificates only once a peer has an https URL. */
final class LazyTls extends SslContextFactory.Client {
    private boolean loaded;

    @Override
    protected void doStart() {}

    @Override
    public SSLEngine newSSLEngine() {
        load();
        return super.newSSLEngine();
    }

    @Override
    public SSLEngine newSSLEngine(String host, int port) {
        load();
        return super.newSSLEngine(host, port);
    }

    private synchronized void load() {
        try {
            if (!loaded) super.doStart();
            loaded = true;
        } catch (Exception unusable) {
            throw new IllegalStateException("cannot set up TLS for a peer", unusable);
        }
    }
}
