package io.minos.scenarios.etcd.internal;

/** What messages call the parts of etcd's API and tools. */
public final class EtcdPhrases {
    public static final String API = "etcd's API";
    public static final String MEMBERSHIP_API = "etcd's membership API";
    public static final String MAINTENANCE_API = "etcd's maintenance API";
    public static final String OTHER_WATCHES = "etcd's other watch requests";
    public static final String PASSWORD_VARIABLE = "$ETCDCTL_PASSWORD";

    private EtcdPhrases() {}
}
