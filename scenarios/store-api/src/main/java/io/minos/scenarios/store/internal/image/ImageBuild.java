package io.minos.scenarios.store.internal.image;

import java.util.List;
import java.util.Map;

/** A store whose build is a set of container images, and no file of this machine. */
public interface ImageBuild {
    /** Returns the SHA-256 of each image, and of the code that is mounted into it, by its name. */
    Map<String, String> images();

    /** Returns the digests of the configuration that is mounted into the images, which an older Minos did not hash. */
    default List<String> mountedConfiguration() {
        return List.of();
    }

    /** Returns the images' ids, by which an older Minos named the build; none if they say nothing of the store. */
    Map<String, String> imageIds();
}
