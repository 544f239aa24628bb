package io.minos.reports.compare;

import static io.minos.reports.compare.MadeUp.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.reports.document.Page;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

class ComparisonPageTest {
    private static final String HOSTILE = "</style><script>alert(1)</script>\"'&\u202e";

    private static Comparison sample() {
        var random = new SplittableRandom(4);
        List<RecordedRun> old =
                new ArrayList<>(MadeUp.noisy("etcd 3.5", 10, 1, 0.05, random).runs());
        List<RecordedRun> now =
                new ArrayList<>(MadeUp.noisy("etcd 3.6", 10, 1.25, 0.05, random).runs());
        old.add(run("etcd 3.5", 11, "lease/lease/comes-back"));
        now.add(run("etcd 3.6", 11));
        old.add(run("etcd 3.5", 12));
        now.add(run("etcd 3.6", 12, MadeUp.WATCH));
        now.add(run("etcd 3.6", 13));
        var half =
                new RecordedRuns.Unusable(Path.of("runs/old/half"), "It has no result.json: the run was not checked.");
        return Comparison.of(new RecordedRuns(old, List.of(half), 0), MadeUp.runs(now.toArray(RecordedRun[]::new)));
    }

    private static Document parsed(String html) throws Exception {
        return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(html)));
    }

    @Test
    void everything_is_on_the_page() throws Exception {
        Comparison comparison = sample();
        String text = parsed(ComparisonPage.html(comparison, file -> Page.address(file.toString())))
                .getDocumentElement()
                .getTextContent();

        assertThat(text)
                .contains(comparison.words(), comparison.sentence(), MadeUp.WATCH, "lease/lease/comes-back")
                .contains(comparison.remarks());
        assertThat(comparison.differences())
                .allSatisfy(difference -> assertThat(text).contains(difference.sentence()));
    }

    @Test
    void texts_from_files_stay_texts() throws Exception {
        RecordedRun hostile = run(HOSTILE, 1, Map.of("scenario", HOSTILE), "a/b/" + HOSTILE);
        Document page = parsed(ComparisonPage.html(
                Comparison.of(MadeUp.runs(), MadeUp.runs(hostile)), file -> Page.address(file.toString())));

        assertThat(page.getElementsByTagName("script").getLength()).isZero();
        assertThat(page.getDocumentElement().getTextContent())
                .contains("alert(1)", "\\u202e")
                .doesNotContain("\u202e");
    }

    /** Leaves a page to look at: {@code -Dshow=DIRECTORY}. */
    @Test
    @EnabledIfSystemProperty(named = "show", matches = ".+")
    void a_sample_to_look_at() throws Exception {
        Files.writeString(
                Files.createDirectories(Path.of(System.getProperty("show"))).resolve(ComparisonPage.NAME),
                ComparisonPage.html(sample(), file -> Page.address(file.toString())));
    }

    @Test
    void every_verdict_of_a_pair_links_to_its_report() {
        Comparison comparison = sample();

        assertThat(ComparisonPage.html(comparison, file -> "to/" + file))
                .contains("href=\"to/" + comparison.pairs().getFirst().a().directory() + "/report.html\"")
                .contains("href=\"to/" + comparison.pairs().getLast().b().directory() + "/report.html\"");
    }
}
