/** The service that clients received: curves of their requests, the outages on them, and limits on both. Pure. */
@NullMarked
package io.minos.checker.measure.service;

import org.jspecify.annotations.NullMarked;
