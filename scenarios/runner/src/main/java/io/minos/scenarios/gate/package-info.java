/** What a gate reads: the YAML file of its policy, which can be drafted from runs, and the evidence. */
@NullMarked
package io.minos.scenarios.gate;

import org.jspecify.annotations.NullMarked;
