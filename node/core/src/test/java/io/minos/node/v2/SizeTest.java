package io.minos.node.v2;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What the tree holds in memory is known, and bounded where nobody could take it back. */
class SizeTest {
    private static final String LARGE = "v".repeat(1 << 20);

    private final Tree tree = new Tree();

    private void apply(V2Request.Method method, String path, String value) {
        V2Answer answer = tree.apply(V2Request.newBuilder()
                .setMethod(method)
                .setPath(path)
                .setValue(value)
                .setRecursive(true)
                .build());
        assertThat(answer.hasError()).as(answer.getError().toString()).isFalse();
    }

    @Test
    void bytes_come_with_nodes_and_go_with_them() {
        long empty = tree.bytes();
        apply(V2Request.Method.PUT, "/a/b", LARGE);
        apply(V2Request.Method.PUT, "/a/b", LARGE);
        apply(V2Request.Method.PUT, "/a/c", "");
        assertThat(tree.bytes() - empty).isBetween(1L << 20, (1L << 20) + 1000);
        apply(V2Request.Method.DELETE, "/a", "");
        assertThat(tree.bytes()).isEqualTo(empty);
    }

    @Test
    void history_forgets_large_events_earlier_than_the_thousandth() {
        for (int i = 0; i < 100; i++) {
            apply(V2Request.Method.PUT, "/large", LARGE);
        }
        assertThat(tree.history().all().stream()
                        .mapToLong(V2Event::getSerializedSize)
                        .sum())
                .isLessThanOrEqualTo(History.BYTES_MAX);
        assertThat(tree.history().hasForgotten(50)).isTrue();
        assertThat(tree.history().hasForgotten(100)).isFalse();
        for (int i = 0; i < 1200; i++) {
            apply(V2Request.Method.PUT, "/small", "v");
        }
        assertThat(tree.history().all()).hasSize(History.EVENTS_MAX);
    }
}
