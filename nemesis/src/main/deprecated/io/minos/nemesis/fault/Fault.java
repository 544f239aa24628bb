package io.minos.nemesis.fault;

/**
 * Remains because the released class {@link MessageFault} implements it.
 *
 * @deprecated Use {@link io.minos.nemesis.internal.Fault}.
 */
@Deprecated
interface Fault extends io.minos.nemesis.internal.Fault {}
