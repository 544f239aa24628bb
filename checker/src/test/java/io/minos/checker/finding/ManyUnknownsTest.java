package io.minos.checker.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.certificate.RunSearch;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.linear.Budget;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Of a hundred indeterminate writes, each to a key of its own, about half have taken effect, which are more choices than
 * can be tried. What is seen of each key afterwards says which, although no response shows the revision of the write.
 */
class ManyUnknownsTest {
    private static final int KEYS = 100;
    /** Each certificate is found within so many steps. */
    private static final long STEPS_MAX = 40_000;

    /** What shows whether a key was changed. */
    private enum Seen {
        READ(true, false),
        DELETION_READ(true, true),
        PRESENCE(false, false),
        ABSENCE(true, true),
        PREVIOUS_VALUE(true, false),
        DELETED(false, false),
        NOT_DELETED(true, true),
        COMPARED(true, false),
        REFUSED(true, false),
        VERSION(true, false),
        CREATION(true, true);

        final boolean keysExist;
        final boolean writesDelete;

        Seen(boolean keysExist, boolean writesDelete) {
            this.keysExist = keysExist;
            this.writesDelete = writesDelete;
        }
    }

    @TempDir
    Path directory;

    private final SplittableRandom random = new SplittableRandom(9);
    private final Script script = new Script("");
    private final boolean[] changed = new boolean[KEYS];
    private final List<String> listed = new ArrayList<>();
    private int revision = 1;

    @ParameterizedTest
    @EnumSource
    void what_is_seen_of_the_keys_says_which_took_effect(Seen seen) {
        change(seen);
        for (int key = 0; key < KEYS; key++) show(seen, key, changed[key]);
        if (!listed.isEmpty()) {
            script.ok("range", "'prefix':'k/'", "'count':" + listed.size() + ",'kvs':" + listed, revision);
        }

        assertThat(search().proof()).isPresent();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"PRESENCE", "ABSENCE"})
    void one_change_more_than_there_are_revisions_for_has_no_certificate(Seen seen) {
        change(seen);
        int extra = 0;
        while (changed[extra]) extra++;
        for (int key = 0; key < KEYS; key++) show(seen, key, changed[key] || key == extra);

        assertThat(search().proof()).isEmpty();
    }

    private RunSearch search() {
        return RunSearch.of(HistoryReader.read(script.writeTo(directory)), Budget.ofSteps(STEPS_MAX, 1 << 20));
    }

    private void change(Seen seen) {
        script.write("first", "a", ++revision);
        for (int key = 0; seen.keysExist && key < KEYS; key++) script.write("k/" + key, "a", ++revision);
        // Nothing but the number of revisions shows that these have taken effect.
        for (int key = 0; seen == Seen.PRESENCE && key < KEYS / 2; key++, revision++) {
            script.timeOut("write", "'key':'m/" + key + "','value':'b'");
        }
        for (int key = 0; key < KEYS; key++) {
            changed[key] = random.nextBoolean();
            if (changed[key]) revision++;
            script.timeOut(
                    seen.writesDelete ? "delete" : "write",
                    "'key':'k/" + key + (seen.writesDelete ? "'" : "','value':'b'"));
        }
    }

    private void show(Seen seen, int number, boolean happened) {
        String key = "k/" + number;
        String named = "'key':'" + key + "'";
        String value = happened ? "b" : "a";
        switch (seen) {
            case READ -> script.ok("read", named, "'kv':" + Script.kv(key, value), revision);
            case DELETION_READ ->
                script.ok("read", named, "'kv':" + (happened ? "null" : Script.kv(key, "a")), revision);
            case PREVIOUS_VALUE ->
                script.ok("write", named + ",'value':'c'", "'prev':" + Script.kv(key, value), ++revision);
            case DELETED, NOT_DELETED -> {
                int deleted = happened == (seen == Seen.DELETED) ? 1 : 0;
                revision += deleted;
                script.ok("delete", named, "'deleted':" + deleted, revision);
            }
            case COMPARED ->
                script.ok("cas", named + ",'expect':'" + value + "','value':'c'", "'succeeded':true", ++revision);
            case REFUSED ->
                script.ok(
                        "cas",
                        named + ",'expect':'" + (happened ? "a" : "b") + "','value':'c'",
                        "'succeeded':false",
                        revision);
            case VERSION ->
                script.write(key, "c", ++revision)
                        .ok("read", named, "'kv':" + Script.kv(key, "c", 0, 0, happened ? 3 : 2, 0), revision);
            case CREATION ->
                script.write(key, "c", ++revision)
                        .ok(
                                "read",
                                named,
                                "'kv':" + Script.kv(key, "c", happened ? revision : 3 + number, 0, 0, 0),
                                revision);
            case PRESENCE, ABSENCE -> {
                if (happened == (seen == Seen.PRESENCE)) listed.add(Script.kv(key, value));
            }
        }
    }
}
