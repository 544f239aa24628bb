package io.minos.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SectionTest {
    private record Job(String name, int tries, Duration pause, boolean loud, List<String> tags, List<Job> then) {}

    private static final Section<Job> JOB = new Section<>("job", SectionTest::job);
    private static final Key<String> NAME =
            JOB.key("name", Types.TEXT, "Reports use this name.").required().from(Job::name);
    private static final Key<Integer> TRIES = JOB.key("tries", Types.integer(1, 9), "The job runs this often.")
            .orElse(3)
            .from(Job::tries)
            .inFull();
    private static final Key<Duration> PAUSE = JOB.key("pause", Types.DURATION, "The job waits.")
            .orElse(Duration.ZERO)
            .needsValue()
            .from(Job::pause);
    private static final Key<Boolean> LOUD =
            JOB.key("loud", Types.BOOLEAN, "It logs.").orElse(false).from(Job::loud);
    private static final Key<List<String>> TAGS = JOB.key(
                    "tags",
                    Types.either(
                            Types.TEXT.map(List::of, tags -> tags.get(0)),
                            tags -> tags.size() == 1,
                            Types.list(Types.TEXT)),
                    "See [tags](tags.md).")
            .orElse(List.of())
            .from(Job::tags);
    private static final Key<List<Job>> THEN = JOB.key(
                    "then", Types.list(JOB.inLines()).inLines(), "These follow.")
            .orElse(List.of())
            .from(Job::then);

    private static Job job(Mapping job) {
        return new Job(job.get(NAME), job.get(TRIES), job.get(PAUSE), job.get(LOUD), job.get(TAGS), job.get(THEN));
    }

    private static FileValue file(String yaml) {
        return FileValue.top(
                "f",
                YamlTree.read("f", yaml, IllegalStateException::new),
                (file, path, what) -> new IllegalStateException(path + " " + what));
    }

    @Test
    void what_is_written_is_read_back() {
        Job job = JOB.read(file("{Name: a, pause: 1m30s, loud: YES, tags: x, then: [{name: b, tags: [p, q]}]}"));
        String full = YamlOutput.lines(JOB.write(job, false));

        assertThat(full).isEqualTo("""
                name: a
                tries: 3
                pause: 90s
                loud: true
                tags: x
                then:
                  - name: b
                    tries: 3
                    tags: [p, q]
                """);
        assertThat(JOB.read(file(full))).isEqualTo(job);
        assertThat(YamlOutput.lines(JOB.write(job, true))).doesNotContain("tries");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {tries: 1}                 | name is missing
            {name: a, tires: 1}        | (did you mean tries?)
            {name: a, NAME: b}         | NAME is not a field
            {name: a, tries: 10}       | tries must be from 1 to 9, not 10
            {name: a, tries: x}        | tries must be a whole number such as 3, not "x"
            {name: a, pause: }         | pause has no value
            {name: a, pause: 30s1m}    | pause must be a duration
            {name: a, pause: 100001h}  | pause must be a duration
            {name: a, loud: 1}         | loud cannot be "1"; allowed are false, true
            {name: a, tags: {}}        | tags must be a list
            {name: a, then: [{}]}      | then[0].name is missing
            """)
    void a_mistake_is_refused_with_its_place(String yaml, String complaint) {
        assertThatThrownBy(() -> JOB.read(file(yaml))).hasMessageContaining(complaint);
    }

    @ParameterizedTest
    @CsvSource({"0.25ms,PT0.00025S", "1m30s,PT90S", "1m5ms,PT60.005S", "1.5h,PT90M", "7d,P7D", "99999d,P99999D"})
    void a_duration_may_have_several_units(String text, Duration expected) {
        assertThat(Quantities.parseDuration(text)).isEqualTo(expected);
    }

    @Test
    void keys_that_do_not_go_with_the_others_are_refused_in_the_given_order() {
        Mapping job = JOB.open(file("{name: a, tries: 2, loud: true}"));

        job.refuse(List.of(PAUSE, TAGS), "is not given");
        assertThatThrownBy(() -> job.refuse(List.of(PAUSE, LOUD, TRIES), "is too much"))
                .hasMessage("loud is too much");
    }

    @Test
    void a_lenient_reader_ignores_unknown_keys() {
        FileValue strict = file("{name: a, later: 1}");

        assertThat(JOB.read(new FileValue("f", "", strict.node(), strict.complaints(), true))
                        .name())
                .isEqualTo("a");
    }

    @Test
    void a_reader_cannot_take_a_key_that_its_section_lacks() {
        Key<String> foreign = Section.of("other").key("secret", Types.TEXT, "It is elsewhere.");

        assertThatThrownBy(() -> JOB.open(file("{name: a}")).find(foreign)).hasMessage("job lacks secret");
    }

    @Test
    void the_schema_has_types_ranges_defaults_and_sentences() throws Exception {
        JsonNode schema = new JsonMapper().readTree(FormatSchema.of("Job", JOB, false));

        assertThat(schema.at("/properties/tries").toString()).contains("\"default\":3", "\"maximum\":9", "this often");
        assertThat(schema.at("/properties/tags/description").asText()).isEqualTo("See tags.");
        assertThat(schema.at("/properties/then/items/$ref").asText()).isEqualTo("#/definitions/job");
        assertThat(schema.at("/definitions/job/required").toString()).isEqualTo("[\"name\"]");
        assertThat(schema.at("/additionalProperties").asBoolean(true)).isFalse();
    }

    @Test
    void the_table_has_a_row_for_each_key() {
        assertThat(FormatTables.of("job.", JOB, List.of())).isEqualTo("""

                | key | type | default | meaning |
                |---|---|---|---|
                | `job.name` | text | required | Reports use this name. |
                | `job.tries` | integer, from 1 to 9 | `3` | The job runs this often. |
                | `job.pause` | duration | `0s` | The job waits. |
                | `job.loud` | boolean | `false` | It logs. |
                | `job.tags` | text or list of texts | none | See [tags](tags.md). |
                | `job.then` | list of mappings | none | These follow. |
                """);
    }
}
