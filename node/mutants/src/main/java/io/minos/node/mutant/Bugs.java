package io.minos.node.mutant;

import java.util.ServiceLoader;

/** A class with bugs, see {@link Plants}, in the package that they break. {@link ServiceLoader} finds it, by the list in {@code META-INF/services}. */
public interface Bugs {}
