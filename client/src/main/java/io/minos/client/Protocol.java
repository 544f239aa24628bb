package io.minos.client;

/** The ways in which etcd serves its API on its client port. */
public enum Protocol {
    GRPC,
    /** JSON over HTTP/1.1, which etcd translates into gRPC calls to itself. */
    GATEWAY
}
