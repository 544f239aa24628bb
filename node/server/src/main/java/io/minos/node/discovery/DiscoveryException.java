package io.minos.node.discovery;

/** Discovery failed, and trying again would not help. The message is one line for the operator. */
public final class DiscoveryException extends Exception {
    private static final long serialVersionUID = 1;

    DiscoveryException(String message) {
        super("discovery: " + message.replaceAll("\\p{Cntrl}", " "));
    }
}
