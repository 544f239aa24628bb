package io.minos.node.transport;

import io.minos.node.tls.Alerts;
import java.io.EOFException;
import java.io.IOException;
import javax.net.ssl.SSLException;

/** Why a connection to a peer is gone, in a few words: Jetty's own texts describe its endpoints, at length. */
final class Loss {
    private Loss() {}

    /** @param overTls and the peer had not accepted the connection yet: one that does not like our certificate says so by closing, after the handshake */
    static String inShort(Throwable why, boolean overTls) {
        if (why instanceof EOFException) {
            return overTls
                    ? "closed by the peer right after the handshake, as for \"" + Alerts.BAD_CERTIFICATE + "\""
                    : "closed by the peer";
        }
        if (why instanceof SSLException && why.getMessage() != null) {
            return Alerts.text(why);
        }
        return why instanceof IOException ? why.getClass().getSimpleName() : String.valueOf(why.getMessage());
    }
}
