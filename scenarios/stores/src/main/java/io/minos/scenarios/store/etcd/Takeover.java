package io.minos.scenarios.store.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.client.EtcdClient;
import io.minos.client.Rpc;
import io.minos.etcd.api.DowngradeRequest;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which version of etcd may go on with a member's data. Up it goes by one minor version at a time, when all members have come that far. Down it goes, since 3.6, by one when
 * the cluster was told to and has written its data in the old form. Until the last member is upgraded the cluster works as the old version, and any member can go back.
 *
 * @see <a href="https://etcd.io/docs/v3.6/downgrades/downgrade_3_6/">etcd's way down</a>
 */
final class Takeover {
    private static final Pattern MINOR = Pattern.compile("3\\.(\\d{1,3})(\\..*)?");
    static final int CAN_GO_DOWN = 6;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Of this member; or of another one, if it does not run. */
    private final EtcdClient member;

    Takeover(EtcdClient member) {
        this.member = member;
    }

    /**
     * Whether a program of this version can be started next; sends the cluster on its way down if need be.
     *
     * @return what it waits for; empty: it can
     * @throws IOException it never can, and why
     */
    Optional<String> by(String version) throws IOException {
        int next = minor(version);
        Optional<JsonNode> versions = versions();
        int cluster =
                versions.map(said -> minor(said.path("etcdcluster").asText())).orElse(0);
        if (next == 0 || cluster == 0) {
            return next == 0 ? Optional.empty() : Optional.of("the cluster does not report its cluster version");
        } else if (next > cluster + 1) {
            return Optional.of(
                    "the cluster works as etcd 3." + cluster + ", and 3." + next + " takes over from 3." + (next - 1));
        } else if (next < cluster) {
            return down(next, cluster);
        }
        int storage = minor(versions.get().path("storage").asText());
        return storage > next ? Optional.of("its data are still those of etcd 3." + storage) : Optional.empty();
    }

    private Optional<String> down(int next, int cluster) throws IOException {
        if (cluster < CAN_GO_DOWN || next < cluster - 1) {
            throw new IOException("etcd 3." + next + " does not start on data of etcd 3." + cluster);
        }
        DowngradeRequest enable = DowngradeRequest.newBuilder()
                .setAction(DowngradeRequest.DowngradeAction.ENABLE)
                .setVersion("3." + next)
                .build();
        return Optional.of(member.await(Rpc.DOWNGRADE, enable)
                .problem()
                .map(error -> "the cluster does not go down to 3." + next + " yet: " + error.detail())
                .orElse("the cluster is on its way down to 3." + next));
    }

    private Optional<JsonNode> versions() {
        try {
            return Optional.of(JSON.readTree(member.page("/version").join()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** 0: it is none of etcd 3's. */
    static int minor(String version) {
        Matcher matcher = MINOR.matcher(version);
        return matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
    }
}
