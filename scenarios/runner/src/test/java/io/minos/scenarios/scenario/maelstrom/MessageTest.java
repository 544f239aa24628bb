package io.minos.scenarios.scenario.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class MessageTest {
    @Test
    void nodes_may_say_to_each_other_what_they_like() {
        Message message = Message.parse("{\"id\":7,\"src\":\"n1\",\"dest\":\"n2\",\"body\":{\"rumour\":[1]}}");

        assertThat(message.line()).isEqualTo("{\"src\":\"n1\",\"dest\":\"n2\",\"body\":{\"rumour\":[1]}}");
        assertThat(message.type()).isEmpty();
        assertThatThrownBy(() -> Message.parse("{\"src\":\"n1\",\"body\":{}}"))
                .hasMessage("is not a message with src, dest and body");
    }
}
