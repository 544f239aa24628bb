package io.minos.scenarios.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EnglishMessagesTest {
    private static Map<String, String> changed(Map<String, String> environment) {
        Map<String, String> copy = new HashMap<>(environment);
        EnglishMessages.setIn(copy);
        return copy;
    }

    @Test
    void only_the_messages_change_their_language() {
        assertThat(changed(Map.of("LANG", "de_DE.UTF-8", "LANGUAGE", "de", "LC_TIME", "tr_TR.UTF-8")))
                .isEqualTo(Map.of("LANG", "de_DE.UTF-8", "LC_TIME", "tr_TR.UTF-8", "LC_MESSAGES", "C"));
    }

    @Test
    void a_locale_for_all_categories_still_holds_for_the_others() {
        assertThat(changed(Map.of("LC_ALL", "de_DE.UTF-8", "LANG", "C", "LC_TIME", "tr_TR.UTF-8")))
                .isEqualTo(Map.of("LANG", "de_DE.UTF-8", "LC_MESSAGES", "C"));
    }
}
