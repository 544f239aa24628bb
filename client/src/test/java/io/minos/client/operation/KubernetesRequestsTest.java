package io.minos.client.operation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import org.junit.jupiter.api.Test;

/** The expected shapes are those of etcd's client/v3/kubernetes/client.go and of the apiserver's compact.go. */
class KubernetesRequestsTest {
    private static String json(Message request) {
        return ApiJson.json(request).toString().replace("\"", "");
    }

    @Test
    void a_create_compares_the_mod_revision_with_zero_and_has_no_failure_branch() {
        assertThat(json(KubernetesRequests.create("k", "v", 7)))
                .isEqualTo("{compare:[{target:MOD,key:k,mod_revision:0}],"
                        + "success:[{request_put:{key:k,value:v,lease:7}}]}");
    }

    @Test
    void an_update_and_a_delete_read_the_key_if_they_fail() {
        String failure = ",failure:[{request_range:{key:k}}]}";
        assertThat(json(KubernetesRequests.update("k", 5, "v", 0)))
                .isEqualTo("{compare:[{target:MOD,key:k,mod_revision:5}],success:[{request_put:{key:k,value:v}}]"
                        + failure);
        assertThat(json(KubernetesRequests.delete("k", 5)))
                .isEqualTo("{compare:[{target:MOD,key:k,mod_revision:5}],success:[{request_delete_range:{key:k}}]"
                        + failure);
    }

    @Test
    void reads_have_no_option_that_the_apiserver_does_not_set() {
        assertThat(json(KubernetesRequests.get("k"))).isEqualTo("{key:k,limit:1}");
        assertThat(json(KubernetesRequests.list("p/", "p/a", 2, 9)))
                .isEqualTo("{key:p/a,range_end:p0,limit:2,revision:9}");
        assertThat(json(KubernetesRequests.count("p/"))).isEqualTo("{key:p/,range_end:p0,count_only:true}");
    }

    @Test
    void a_compaction_is_claimed_by_the_version_of_compact_rev_key() {
        assertThat(json(KubernetesRequests.claimCompaction(2, 40)))
                .isEqualTo("{compare:[{key:compact_rev_key,version:2}],"
                        + "success:[{request_put:{key:compact_rev_key,value:40}}],"
                        + "failure:[{request_range:{key:compact_rev_key}}]}");
    }
}
