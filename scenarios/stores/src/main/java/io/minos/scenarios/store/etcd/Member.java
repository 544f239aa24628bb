package io.minos.scenarios.store.etcd;

import io.minos.client.EtcdClient;
import io.minos.client.EtcdConnector;
import io.minos.client.Protocol;
import java.time.Duration;

/**
 * A member with the connections that Minos itself has to it, one a purpose.
 *
 * @param status asks quickly or not at all
 * @param putting fills disks
 * @param operator what may take long
 */
record Member(String name, String url, EtcdClient status, EtcdClient putting, EtcdClient operator) {
    private static final Duration STATUS_TIMEOUT = Duration.ofMillis(700);
    private static final Duration PUT_TIMEOUT = Duration.ofMillis(2500);
    private static final Duration OPERATOR_TIMEOUT = Duration.ofSeconds(10);

    static Member of(String name, String url, EtcdConnector connector, Protocol protocol) {
        return new Member(
                name,
                url,
                connector.client(protocol, url, STATUS_TIMEOUT),
                connector.client(protocol, url, PUT_TIMEOUT),
                connector.client(protocol, url, OPERATOR_TIMEOUT));
    }
}
