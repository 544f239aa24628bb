package io.minos.scenarios.run.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InstalledKnossosTest {
    @Test
    void knossos_lies_beside_the_users_data_unless_a_variable_names_another_place() {
        assertThat(InstalledKnossos.of(Map.of("HOME", "/h", "XDG_DATA_HOME", "relative", "MINOS_KNOSSOS", "")))
                .contains(new InstalledKnossos(Path.of("/h/.local/share/minos-knossos"), false));
        assertThat(InstalledKnossos.of(Map.of("HOME", "/h", "XDG_DATA_HOME", "/data")))
                .contains(new InstalledKnossos(Path.of("/data/minos-knossos"), false));
        assertThat(InstalledKnossos.of(Map.of("XDG_DATA_HOME", "/data", "MINOS_KNOSSOS", "/mine")))
                .contains(new InstalledKnossos(Path.of("/mine"), true));
        assertThat(InstalledKnossos.of(Map.of("HOME", "/h", "MINOS_KNOSSOS", "off")))
                .isEmpty();
    }
}
