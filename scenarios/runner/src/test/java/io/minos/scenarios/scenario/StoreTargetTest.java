package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreTargetTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            reference                                   | Installed | reference        | false
            etcd:                                       | Installed | etcd             | false
            etcd:/opt/etcd-3.6/etcd                     | Installed | etcd             | false
            com.example.Mine:a:b                        | Installed | com.example.Mine | true
            program:kv.yaml?sync=no&level=one           | Program   | program          | true
            maelstrom:./node.py --fast                  | Maelstrom | maelstrom        | false
            attach:http://a:1,http://b:2                | Attached  | attach           | false
            attach:a:1,b:2 through program:kv.yaml?n=1  | Attached  | attach           | true
            """)
    void a_target_prints_as_it_was_written(String text, String type, String kind, boolean hasUsersClients) {
        StoreTarget target = StoreTarget.parse(text);

        assertThat(target).hasToString(text).isEqualTo(StoreTarget.parse(text));
        assertThat(target.getClass().getSimpleName()).isEqualTo(type);
        assertThat(target.kind()).isEqualTo(kind);
        assertThat(target.client().isUsers()).isEqualTo(hasUsersClients);
    }

    @Test
    void only_a_file_that_exists_becomes_absolute(@TempDir Path directory) throws IOException {
        Path file = Files.createFile(directory.resolve("kv.yaml"));
        Path relative = Path.of("").toAbsolutePath().relativize(file);

        StoreTarget absolute =
                StoreTarget.parse("program:" + relative + "?level=one").absolute();

        assertThat(absolute).hasToString("program:" + file + "?level=one");
        assertThat(absolute.file().orElseThrow().values()).isEqualTo(Map.of("level", "one"));
        assertThat(StoreTarget.parse("etcd:" + relative).absolute()).hasToString("etcd:" + file);
        assertThat(StoreTarget.parse("etcd:etcd-3.6").absolute()).hasToString("etcd:etcd-3.6");
    }
}
