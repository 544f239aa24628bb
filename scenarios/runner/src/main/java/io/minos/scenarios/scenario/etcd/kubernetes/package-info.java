/** The traffic of kube-apiserver. Nothing here has a clock, a thread or randomness of its own. */
@NullMarked
package io.minos.scenarios.scenario.etcd.kubernetes;

import org.jspecify.annotations.NullMarked;
