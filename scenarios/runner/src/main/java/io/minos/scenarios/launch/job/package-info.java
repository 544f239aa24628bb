/** Writes the manifests that run an experiment as a Job, beside the StatefulSet that it attaches to. */
@NullMarked
package io.minos.scenarios.launch.job;

import org.jspecify.annotations.NullMarked;
