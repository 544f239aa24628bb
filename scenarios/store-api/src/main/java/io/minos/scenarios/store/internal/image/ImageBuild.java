package io.minos.scenarios.store.internal.image;

import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A store whose build is a set of container images, and no file of this machine. */
public interface ImageBuild {
    /** Begins the name of an image where an upgrade or a hunt takes another version of the store. */
    String PREFIX = "image:";

    /** Returns the SHA-256 of each image, and of the code that is mounted into it, by its name. */
    Map<String, String> images();

    /** Returns the digests of the configuration that is mounted into the images, which an older Minos did not hash. */
    default List<String> mountedConfiguration() {
        return List.of();
    }

    /** Returns the images' ids, by which an older Minos named the build; none if they say nothing of the store. */
    Map<String, String> imageIds();

    /**
     * Returns the same store with another image for its nodes. The image is pulled if it is missing.
     *
     * @throws IOException if there is no such image; the message says what to do
     */
    StoreProgram withImage(String image) throws IOException;

    /** Returns the store whose clients suit the nodes' image, with the version of that image. */
    StoreProgram clients();
}
