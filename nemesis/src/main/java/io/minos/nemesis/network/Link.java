package io.minos.nemesis.network;

import eu.rekawek.toxiproxy.Proxy;
import java.net.InetSocketAddress;

/** All connections that one party dials to one node: they have a Toxiproxy proxy of their own, and behind it an outlet that leads to the node. */
record Link(String from, String to, Proxy proxy, InetSocketAddress entry, Meter meter) {}
