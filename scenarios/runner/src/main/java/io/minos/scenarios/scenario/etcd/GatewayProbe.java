package io.minos.scenarios.scenario.etcd;

import io.minos.client.EtcdClient;
import io.minos.client.HttpTransport;
import io.minos.client.Outcome;
import java.time.Duration;

/** Finds out whether a member serves, through its JSON gateway. */
public final class GatewayProbe {
    private GatewayProbe() {}

    /** Returns whether the member accepts a write within two seconds. */
    public static boolean acceptsWrite(HttpTransport http, String endpoint) {
        return new EtcdClient(http, endpoint, Duration.ofSeconds(2)).put("ready", "") instanceof Outcome.Ok;
    }
}
