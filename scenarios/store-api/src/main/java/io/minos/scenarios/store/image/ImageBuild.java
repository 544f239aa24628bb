package io.minos.scenarios.store.image;

import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A store whose build is a set of container images, and no file of this machine. */
public interface ImageBuild {
    /** Begins the name of an image where an upgrade or a hunt takes another version of the store. */
    String PREFIX = "image:";

    /** Returns the SHA-256 of each image, and of the code that is mounted into it, by its name. */
    Map<String, String> images();

    /** Returns the digests of the other files and directories that are mounted into the images. */
    List<String> mountedConfiguration();

    /** Returns sentences on a mount that no digest covers, and on how to declare the build. */
    Optional<String> buildDoubt();

    /**
     * Returns the same store with another image for its nodes. The image is pulled if it is missing.
     *
     * @throws IOException if there is no such image; the message says what to do
     */
    StoreProgram withImage(String image) throws IOException;

    /** Returns the store whose clients suit the nodes' image, with the version of that image. */
    StoreProgram clients();
}
