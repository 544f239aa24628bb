package io.minos.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Exec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Every link leads to a file that the package ships too, and to a heading in it. */
class ManualLinksTest {
    private static final Pattern LINK = Pattern.compile("\\]\\((?![a-z]+:)([^)\\s]+)\\)");
    /** A path from the top of the project, which is not the end of a URL. */
    private static final Pattern MENTION = Pattern.compile(
            "(?<![\\w/.-])(docs/|(checker|client|nemesis|node|reports|scenarios)/)[\\w/-]+\\.md(#[\\w-]+)?");

    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern FOR_USERS = Pattern.compile("README\\.md|(docs|examples)/.*");
    private static final Set<String> MODULES = Set.of("checker", "client", "nemesis", "node", "reports", "scenarios");
    private static final Set<Path> SHIPPED = new HashSet<>();

    private final Map<Path, List<String>> anchors = new HashMap<>();

    @BeforeAll
    static void listThePackage() throws IOException {
        String script =
                Manual.ROOT.resolve("scenarios/distribution/manual-files").toString();
        Exec.Result ended = Exec.ask(List.of("bash", script), Duration.ofMinutes(1));
        assertThat(ended.status()).as(ended.text()).hasValue(0);
        for (String line : ended.text().lines().toList()) {
            for (Path path = Path.of(line).normalize(); path != null; path = path.getParent()) {
                SHIPPED.add(path);
            }
        }
    }

    @Test
    void the_links_of_every_page_work() {
        List<String> broken = Manual.pages().stream()
                .flatMap(page -> LINK.matcher(Manual.prose(page))
                        .results()
                        .map(found -> found.group(1))
                        .filter(link -> !works(page, link))
                        .map(link -> page + ": " + link))
                .toList();

        assertThat(broken).isEmpty();
    }

    @Test
    void no_page_for_users_links_into_a_module() {
        List<String> links = Manual.pages().stream()
                .filter(page -> FOR_USERS.matcher(page.toString()).matches() && !page.endsWith("ARCHITECTURE.md"))
                .flatMap(page -> LINK.matcher(Manual.prose(page))
                        .results()
                        .map(found -> found.group(1))
                        .filter(link -> leadsIntoModule(page, link))
                        .map(link -> page + ": " + link))
                .toList();

        assertThat(links).as("move what a user needs to docs/").isEmpty();
    }

    /** A picture is shown in place, so it leads nowhere. */
    private static boolean leadsIntoModule(Path page, String link) {
        Path folder = page.resolveSibling(link).normalize().getName(0);
        return MODULES.contains(folder.toString()) && !link.endsWith(".png");
    }

    @Test
    void the_pages_that_messages_and_comments_name_exist() throws IOException {
        List<Map.Entry<Path, String>> mentions = new ArrayList<>();
        for (Path file : Manual.files()) {
            if (file.toString().endsWith(".md")) {
                continue;
            }
            String text = Files.readString(Manual.ROOT.resolve(file), StandardCharsets.ISO_8859_1);
            if (text.contains(".md")) {
                MENTION.matcher(text).results().forEach(found -> mentions.add(Map.entry(file, found.group())));
            }
        }

        assertThat(mentions).isNotEmpty().allMatch(mention -> works(Path.of("README.md"), mention.getValue()));
    }

    private boolean works(Path page, String link) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
        return SHIPPED.contains(target)
                && (parts.length == 1
                        || anchors.computeIfAbsent(target, ManualLinksTest::anchorsOf)
                                .contains(parts[1]));
    }

    /** Returns the anchors that GitHub makes of a page's headings. */
    private static List<String> anchorsOf(Path page) {
        return HEADING.matcher(Manual.text(page).replaceAll("(?ms)^```.*?^```$", ""))
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
                .toList();
    }
}
