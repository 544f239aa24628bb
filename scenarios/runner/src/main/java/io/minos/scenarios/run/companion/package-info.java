/** The clients of the workloads that accompany a load: ballast, long-lived and vanishing clients. */
@NullMarked
package io.minos.scenarios.run.companion;

import org.jspecify.annotations.NullMarked;
