package io.minos;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.profile.BugDescription;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.LogPattern;
import io.minos.checker.check.profile.StoreProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is particular to a store stands in its folder and its profile, and what speaks etcd's API in a package etcd. */
class StoreNeutralityTest {
    private static final List<String> MODULES = List.of("checker", "nemesis", "scenarios/runner");
    private static final List<String> STORES =
            List.of("etcd", "reference", "zookeeper", "redis", "nats", "kine", "kine/postgres", "kubernetes");
    /**
     * The readers of older histories, and the flags in which common programs take a password, which any scenario's
     * commands may have.
     */
    private static final Set<String> EXEMPT_CLASSES = Set.of("OlderHistories", "OlderProfiles", "SecretPlaces");
    /** These were public in a release, so they cannot be renamed. */
    private static final Pattern RELEASED = Pattern.compile("\\b(ONLY_ETCD|OF_ETCD|EtcdStore)\\b");
    /** Jobs run beside any store, and select its pods by this label. */
    private static final String POD_NAME_LABEL = "statefulset.kubernetes.io/pod-name";

    /** The order of the workloads decides what a seed draws, and one of them has this name. */
    private static final String WORKLOAD_NAMES = "\"api\",\\s+\"kubernetes\"";

    private static final Pattern COMMENT_OR_LITERAL = Pattern.compile("(?s)//[^\\n]*+|/\\*.*?\\*/"
            + "|\"\"\".*?(?<!\\\\)\"\"\"|\"(?:\\\\.|[^\"\\\\]++)*+\"|'(?:\\\\.|[^'\\\\])++'");
    private static final Pattern NAME = Pattern.compile("(?i:etcd|zoo_?keeper|valkey|jetstream|kube(rnetes|-api)"
            + "|postgres|mariadb|galera|jdbc|sqlite|bbolt|rafthttp|zxid|misconf\\b)|\"reference\""
            + "|(?<![a-zA-Z])(redis|nats|kine|REDIS|NATS|KINE)(?![a-zA-Z])|(Redis|Nats|Kine)(?![a-z])");
    /** A class of a package named etcd is registered or called by its name. */
    private static final Pattern ETCD_IMPORT =
            Pattern.compile("(?m)^import (?:static )?[\\w.]+\\.etcd\\.[\\w.]*?(\\w+);");

    @Test
    @Tag("long")
    void no_code_or_string_of_the_core_has_a_stores_name_message_or_version() throws IOException {
        List<String> found = new ArrayList<>();
        int searched = 0;
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src", "main", "java"))) {
                for (Path file : files.filter(StoreNeutralityTest::isSearched).toList()) {
                    searched++;
                    storeFacts(Files.readString(file)).forEach(text -> found.add(file.getFileName() + ": " + text));
                }
            }
        }
        assertThat(searched).isGreaterThan(500);
        assertThat(found)
                .as("move these into the store's profile, or into a package named etcd")
                .isEmpty();
    }

    @Test
    void the_search_finds_names_messages_and_versions_but_skips_comments() {
        assertThat(storeFacts("""
                // etcd
                boolean isRedis = log.contains("Getting a snapshot from leader") /* NATS */ || version.equals("3.5.14");
                String url = "http://" + zooKeeper + redistribute;
                """))
                .containsExactly("\"Getting a snapshot from leader\"", "\"3.5.14\"", "Redis", "zooKeeper");
    }

    private static boolean isSearched(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(".java")
                && !EXEMPT_CLASSES.contains(name.replace(".java", ""))
                && !file.getParent().resolve("x").toString().contains("/etcd/");
    }

    private static List<String> storeFacts(String source) {
        List<String> found = new ArrayList<>();
        String code = COMMENT_OR_LITERAL.matcher(source).replaceAll(part -> {
            if (part.group().startsWith("/")) return " ";
            if (ProfileFacts.areIn(part.group())) found.add(part.group());
            return "$0";
        });
        for (MatchResult imported : ETCD_IMPORT.matcher(code).results().toList()) {
            code = code.replace(imported.group(), "").replaceAll("\\b" + imported.group(1) + "\\b", "");
        }
        code = code.replace(POD_NAME_LABEL, "").replaceAll(WORKLOAD_NAMES, "");
        NAME.matcher(RELEASED.matcher(code).replaceAll("")).results().forEach(name -> found.add(name.group()));
        return found;
    }

    /** The messages and the versions that the built-in profiles name. */
    private static final class ProfileFacts {
        private static final List<LogPattern> MESSAGES = new ArrayList<>();
        private static final Set<String> VERSIONS = new HashSet<>();

        static {
            STORES.forEach(store -> add(store, StoreProfile.bundled(store).orElseThrow()));
            Set<String> general =
                    patterns(StoreProfile.EMPTY.logs()).map(Object::toString).collect(Collectors.toSet());
            MESSAGES.removeIf(message -> general.contains(message.toString()));
        }

        private ProfileFacts() {}

        private static void add(String store, StoreProfile profile) {
            patterns(profile.logs()).forEach(MESSAGES::add);
            for (BugDescription bug : profile.knownBugs(store)) {
                bug.after()
                        .ifPresent(rule -> Stream.of(rule.logged(), rule.until(), rule.following())
                                .flatMap(Optional::stream)
                                .forEach(MESSAGES::add));
                bug.versions().forEach(range -> VERSIONS.addAll(List.of("" + range.from(), "" + range.end())));
            }
        }

        private static Stream<LogPattern> patterns(LogFormat logs) {
            return Stream.of(
                            logs.crashes().stream().map(LogFormat.CrashMessage::message),
                            logs.excused().stream().map(LogFormat.ExcusedCrash::message),
                            logs.lines().values().stream().flatMap(List::stream))
                    .flatMap(patterns -> patterns);
        }

        static boolean areIn(String literal) {
            String text = literal.replace("\\\"", "\"");
            return MESSAGES.stream().anyMatch(message -> message.isIn(text))
                    || Stream.of(text.split("[^\\d.]+", -1)).anyMatch(VERSIONS::contains);
        }
    }
}
