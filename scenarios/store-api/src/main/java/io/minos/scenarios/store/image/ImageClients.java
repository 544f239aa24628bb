package io.minos.scenarios.store.image;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.scenarios.store.StoreProgram;
import java.util.List;
import java.util.Optional;

/** A built-in kind of store whose clients also suit servers that run from a user's image. */
public interface ImageClients {
    /** Returns the usual port for clients, followed by the peer ports. */
    List<Integer> usualPorts();

    /** Returns the program of the image that answers {@code --version}. Without one, the image's tag is taken. */
    default Optional<String> server() {
        return Optional.empty();
    }

    /** Returns the store for servers of this version. Its commands are never run. */
    StoreProgram clients(String version);

    /**
     * Returns a service of Compose as it must be to join a running cluster without data; empty if that is not known.
     *
     * @param data the path in the container that was emptied
     */
    default Optional<ObjectNode> joining(ObjectNode service, String data) {
        return Optional.of(service);
    }
}
