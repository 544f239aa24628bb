package io.minos.nemesis.fault;

import java.io.IOException;
import java.util.Set;

/**
 * Who belongs to the cluster, and how an operator changes that. A change is asked for until the members list it, for a minute at most. One that failed may still come
 * about, and can be asked for again: what has come about already is left as it is. Processes and files are somebody else's business.
 */
public interface Membership {
    /** What a member that serves lists now: an id each, and who only learns. */
    Set<String> list() throws IOException;

    /** The node is no member any more. */
    void remove(String node) throws IOException;

    /** A new member is expected in the place of a node that was removed; {@link io.minos.nemesis.cluster.Processes#join} starts it. */
    void add(String node, boolean learner) throws IOException;

    /** The node, a learner that runs, votes from now on. It has to catch up first. */
    void promote(String node) throws IOException;
}
