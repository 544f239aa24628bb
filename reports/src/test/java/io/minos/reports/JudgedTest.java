package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Event;
import io.minos.checker.history.Event.Type;
import io.minos.checker.history.History;
import io.minos.checker.judge.Judge;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** From a history through the real judge to the reports: what one means is what the other shows. */
class JudgedTest {
    @TempDir Path directory;

    @Test
    void a_stale_read_under_a_fault_is_judged_and_drawn_with_its_own_operations() throws Exception {
        List<Event> events = staleRead();
        Judgement judgement = new Judge(Runnable::run, Duration.ofSeconds(20)).judge(History.of(events), CheckRegistry.standard(Map.of()));
        assertThat(judgement.verdict()).isEqualTo(Verdict.INVALID);
        Path kept = System.getProperty("show") == null ? directory : Files.createDirectories(Path.of(System.getProperty("show"), "judged"));
        Histories.write(kept, events);
        Reports.Files files = Reports.write(kept, judgement);

        Document page = Xml.parse(Files.readString(files.html()));
        assertThat(page.getDocumentElement().getTextContent()).contains("A read must show every change that was acknowledged before it began.", "which need not be the cause", "n1, the leader, was cut off from the others", "links to n1 blackholed");
        Element impossible = Xml.all(page, "details").stream().filter(each -> each.getAttribute("class").equals("row impossible")).findFirst().orElseThrow();
        assertThat(impossible.getTextContent()).contains("read x → x=1", "possible was: x is 2", "\"f\":\"read\"");
        assertThat(Integer.parseInt(Xml.parse(Files.readString(files.junit())).getDocumentElement().getAttribute("failures"))).isPositive();
        assertThat(Files.readString(files.summary())).startsWith("# INVALID\n");
    }

    @Test
    void transactions_that_contradict_each_other_are_a_cycle_with_the_reason_on_each_arrow() throws Exception {
        Histories h = new Histories().runner(0, "run", "{'historyVersion':1,'seed':7,'scenario':'skew','target':'reference','nodes':['n1','n2','n3']}");
        h.revision(2).ok(10, 12, "0", "txn", "{'ops':[['w','x','1'],['w','y','1']]}", "{'ops':[['w','x','1'],['w','y','1']]}");
        h.revision(3).ok(20, 24, "1", "txn", "{'ops':[['r','x',null],['w','y','2']]}", "{'ops':[['r','x','1',2],['w','y','2']]}");
        h.revision(4).ok(21, 25, "2", "txn", "{'ops':[['r','y',null],['w','x','2']]}", "{'ops':[['r','y','1',2],['w','x','2']]}");
        List<Event> events = h.runner(400, "phase", "{'name':'done'}").events();
        Histories.write(directory, events);
        Judgement judgement = new Judge(Runnable::run, Duration.ofSeconds(20)).judge(History.of(events), CheckRegistry.standard(Map.of()));

        Document page = Xml.parse(Files.readString(Reports.write(directory, judgement).html()));
        Element cycle = Xml.all(page, "ol").stream().filter(each -> each.getAttribute("class").equals("cycle")).findFirst().orElseThrow();
        assertThat(cycle.getTextContent()).contains("before T2 because T1 read x as 1 before T2 wrote x=2", "before T1 again, which is impossible because T2 read y as 1");
        assertThat(page.getDocumentElement().getTextContent()).contains("G2-item (write skew): transactions miss each other's writes");
    }

    private static List<Event> staleRead() {
        Histories h = new Histories().runner(0, "run", "{'historyVersion':1,'seed':7,'scenario':'stale','target':'reference','nodes':['n1','n2','n3']}");
        h.runner(1, "leader", "{'node':'n1','term':2}");
        h.at(100, Event.NEMESIS, null, Type.INFO, "fault-inject", "{'id':'f1','kind':'partition','target':['n1'],'parameters':{'direction':'both'}}", null);
        h.at(110, Event.NEMESIS, null, Type.INFO, "fault-active", "{'id':'f1','evidence':[{'what':'links','detail':'links to n1 blackholed'}]}", null);
        h.at(300, Event.NEMESIS, null, Type.INFO, "fault-heal", "{'id':'f1'}", null);
        h.at(310, Event.NEMESIS, null, Type.INFO, "fault-healed", "{'id':'f1','evidence':[],'effective':true}", null);
        String old = "{'key':'x','value':'1','create':2,'mod':2,'version':1}";
        h.revision(2).ok(10, 12, "0", "write", "{'key':'x','value':'1'}", "{'key':'x','value':'1','prev':null}");
        h.ok(20, 22, "1", "read", "{'key':'x'}", "{'key':'x','kv':" + old + "}");
        h.revision(3).ok(130, 134, "0", "write", "{'key':'x','value':'2'}", "{'key':'x','value':'2','prev':" + old + "}");
        h.revision(2).ok(140, 143, "1", "read", "{'key':'x'}", "{'key':'x','kv':" + old + "}");
        return h.runner(400, "phase", "{'name':'done'}").events();
    }
}
