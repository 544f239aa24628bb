package io.minos.scenarios.store.kubernetes;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.minos.client.CallError;
import io.minos.client.CallFailedException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The requests on ConfigMaps to one API server. The client retries nothing and reads no kubeconfig. A request without a
 * response throws {@link CallFailedException}. Thread-safe.
 */
final class ApiServer implements AutoCloseable {
    /** The object has changed, appeared or gone since it was read, and the request had no effect. */
    static final String CONFLICT = "conflict";

    static final String COMPACTED = "compacted";

    /** Callers have shorter timeouts of their own. This one frees their threads. */
    private static final int REQUEST_MILLIS = 15_000;

    private final KubernetesClient client;

    /** The server makes its own certificate, and only this machine can reach it. */
    ApiServer(InetSocketAddress address, String token) {
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("https://" + address.getAddress().getHostAddress() + ":" + address.getPort())
                .withOauthToken(token)
                .withTrustCerts(true)
                .withRequestTimeout(REQUEST_MILLIS)
                .withRequestRetryBackoffLimit(0)
                .withWatchReconnectLimit(0)
                .build();
        client = new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientFactory(new JdkHttpClientFactory())
                .build();
    }

    private static <T> T send(boolean writes, Supplier<T> request) {
        try {
            return request.get();
        } catch (KubernetesClientException e) {
            throw new CallFailedException(error(e, writes));
        } catch (IllegalStateException | RejectedExecutionException closed) {
            throw new CallFailedException(new CallError("closed", !writes, closed.toString()));
        }
    }

    /** A server error proves nothing, since the write may have reached the store behind it. */
    static CallError error(KubernetesClientException e, boolean writes) {
        boolean neverSent = Stream.iterate((Throwable) e, Objects::nonNull, Throwable::getCause)
                .anyMatch(ConnectException.class::isInstance);
        String detail = e.getStatus() == null
                ? String.valueOf(e.getCause())
                : String.valueOf(e.getStatus().getMessage());
        return switch (e.getCode()) {
            case 404, 409 -> new CallError(CONFLICT, true, detail);
            case 410 -> new CallError(COMPACTED, !writes, detail);
            case 429 -> new CallError("too-many-requests", true, detail);
            default ->
                new CallError(
                        e.getCode() > 0 ? "status-" + e.getCode() : neverSent ? "refused" : "connection",
                        neverSent || !writes,
                        detail);
        };
    }

    boolean answers() {
        try {
            return send(false, client::getKubernetesVersion) != null;
        } catch (CallFailedException e) {
            return e.error().name().startsWith("status-");
        }
    }

    Optional<ConfigMap> get(String key) {
        return Optional.ofNullable(send(
                false,
                () -> client.configMaps()
                        .inNamespace(ConfigMaps.namespace(key))
                        .withName(ConfigMaps.name(key))
                        .get()));
    }

    /** Lists the one object of a key. Unlike a get, that says at which revision. */
    ConfigMapList listOne(String key, ListOptions options) {
        return send(
                false,
                () -> client.configMaps()
                        .inNamespace(ConfigMaps.namespace(key))
                        .withField("metadata.name", ConfigMaps.name(key))
                        .list(options));
    }

    ConfigMapList list(String prefix, ListOptions options) {
        return send(
                false,
                () -> client.configMaps()
                        .inNamespace(ConfigMaps.namespace(prefix))
                        .withLabels(ConfigMaps.labels(prefix))
                        .list(options));
    }

    Watch watch(String prefix, ListOptions options, Watcher<ConfigMap> watcher) {
        return send(
                false,
                () -> client.configMaps()
                        .inNamespace(ConfigMaps.namespace(prefix))
                        .withLabels(ConfigMaps.labels(prefix))
                        .watch(options, watcher));
    }

    /**
     * Creates an object or updates it, and returns its new revision.
     *
     * @param revision that it must have; 0 if it must not exist
     */
    long put(String key, String value, long revision) {
        Resource<ConfigMap> object = client.configMaps().resource(ConfigMaps.of(key, value, revision));
        return ConfigMaps.revision(send(true, revision == 0 ? object::create : object::update));
    }

    /** Changes an object that exists, whatever its revision. The server repeats that itself after a conflict. */
    long patch(String key, String value) {
        String patch = client.getKubernetesSerialization().asJson(Map.of("data", Map.of("value", value)));
        return ConfigMaps.revision(send(
                true,
                () -> client.configMaps()
                        .resource(ConfigMaps.of(key, value, 0))
                        .patch(PatchContext.of(PatchType.JSON_MERGE), patch)));
    }

    /** Deletes an object if it still has its revision, and returns whether it was there. The response has no revision. */
    boolean delete(ConfigMap object) {
        return !send(
                        true,
                        () -> client.configMaps()
                                .resource(object)
                                .lockResourceVersion(object.getMetadata().getResourceVersion())
                                .delete())
                .isEmpty();
    }

    @Override
    public void close() {
        client.close();
    }
}
