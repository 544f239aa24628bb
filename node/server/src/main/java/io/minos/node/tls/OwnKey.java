package io.minos.node.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the certificate of its role on every request, as Go does; the JDK's own would hold it back from a server that
 * lists other CAs.
 */
final class OwnKey extends X509ExtendedKeyManager {
    private static final String SERVER = "server";
    private static final String CLIENT = "client";

    private final Credentials.Identity server;
    private final Credentials.Identity client;

    OwnKey(Credentials.Identity server, Credentials.Identity client) {
        this.server = server;
        this.client = client;
    }

    private Credentials.Identity identity(String alias) {
        return alias.equals(CLIENT) ? client : server;
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return Arrays.stream(keyTypes).anyMatch(keyType -> hasType(client, keyType)) ? CLIENT : null;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return hasType(server, keyType) ? SERVER : null;
    }

    /** Old cipher suites say {@code EC_RSA} and the like. */
    private static boolean hasType(Credentials.Identity identity, String keyType) {
        String algorithm = identity.key().getAlgorithm();
        return keyType.equals(algorithm) || keyType.startsWith(algorithm + "_");
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        return identity(alias).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        return identity(alias).key();
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return chooseEngineClientAlias(keyTypes, issuers, null);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return chooseEngineServerAlias(keyType, issuers, null);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return hasType(client, keyType) ? new String[] {CLIENT} : null;
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return hasType(server, keyType) ? new String[] {SERVER} : null;
    }
}
