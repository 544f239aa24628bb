package io.minos.checker.internal.etcd.report;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.model.named.Datum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A report of etcd's robustness tests (tests/robustness/report/client.go): a directory with a {@code
 * client-N/operations.json} for each client. Each holds Porcupine operations with the times of their call and their
 * return.
 */
public final class EtcdReport {
    /** The name of the model by which a report is judged. */
    public static final String MODEL = "etcd";
    public static final String OPERATIONS = "operations.json";
    private static final Pattern BEGINNING = Pattern.compile("[\\s\\[]*\\{\\s*\"(ClientI[dD]|Input)\"\\s*:");

    /**
     * An invocation or a completion. At the same time invocations come first, so that the operations count as
     * concurrent.
     */
    public record Step(long line, String process, String type, String f, Datum value, Datum error, long nanos) {}

    /**
     * @param place the report's directory, or the one file that was read
     * @param watches each as {@link ReportedWatch#of} reads it
     */
    public record Content(Path place, List<Step> steps, List<Datum> watches, List<String> remarks) {}

    /** Reads the JSON objects of a file. */
    public interface JsonSource {
        /**
         * Returns remarks about the file.
         *
         * @param objects takes each with its line, and throws an IllegalArgumentException if it is wrong
         */
        List<String> read(Path file, ObjLongConsumer<Datum> objects);
    }

    private record Timed(Step step, Datum request) {}

    private final List<Timed> events = new ArrayList<>();
    private final List<Datum> watches = new ArrayList<>();
    private final Map<String, Long> lastReturn = new HashMap<>();
    private final Map<String, Integer> indeterminate = new HashMap<>();
    private final RevisionCandidates candidates = new RevisionCandidates();

    private EtcdReport() {}

    public static boolean begins(String head) {
        return BEGINNING.matcher(head).lookingAt();
    }

    /** Returns the files of all clients of the report in this directory. */
    public static List<Path> files(Path report) {
        return ofClients(report, OPERATIONS);
    }

    private static List<Path> ofClients(Path report, String name) {
        try (Stream<Path> entries = Files.list(report)) {
            return entries.filter(EtcdReport::isClient).map(client -> client.resolve(name)).filter(Files::isRegularFile)
                    .sorted().toList();
        } catch (IOException e) {
            throw new HarnessFailure(report + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static boolean isClient(Path directory) {
        return String.valueOf(directory.getFileName()).matches("client-\\d+");
    }

    /**
     * Reads the whole report that the file belongs to: a client reads what the others wrote, so its file cannot be
     * judged alone.
     */
    public static Content read(Path file, JsonSource source) {
        Path client = file.toAbsolutePath().normalize().getParent();
        boolean inReport = isClient(client) && file.endsWith(OPERATIONS);
        Path directory = !inReport ? file : file.getNameCount() > 2 ? file.resolve("../..").normalize()
                : client.getParent();
        List<Path> files = inReport ? files(client.getParent()) : List.of(file);
        EtcdReport report = new EtcdReport();
        List<String> remarks = new ArrayList<>();
        for (Path each : files) {
            source.read(each, report::add).forEach(remark -> remarks.add(inReport ? each + ": " + remark : remark));
        }
        List<Path> watches = inReport ? ofClients(client.getParent(), "watch.json") : List.of();
        watches.forEach(each -> source.read(each, (watch, line) -> report.addWatch(each, watch)));
        report.events.sort(Comparator.comparing(Timed::step,
                Comparator.comparingLong(Step::nanos).thenComparing(step -> !step.type().equals("invoke"))));
        if (files.size() > 1) {
            remarks.add("the operations of all " + files.size() + " clients of the report are checked together");
        }
        return new Content(directory, report.events.stream().map(report::withCandidates).toList(), report.watches,
                remarks);
    }

    private void add(Datum operation, long line) {
        try {
            Datum input = operation.field("Input");
            if (input.field("Type").equals(Datum.of("defragment"))) return;
            EtcdReportOperation converted = EtcdReportOperation.of(input, operation.field("Output"));
            String client = (operation.field("ClientId").equals(Datum.NIL) ? operation.field("ClientID")
                    : operation.field("ClientId")).toString();
            int retired = indeterminate.getOrDefault(client, 0);
            String process = retired == 0 ? client : client + "." + retired;
            long call = operation.field("Call").number(-1);
            long returned = operation.field("Return").number(-1);
            if (call < 0 || returned < call) {
                throw new IllegalArgumentException("an operation needs a Call, and a Return that is not before it");
            }
            // A client's call follows its own return, even at the same nanosecond.
            if (call == lastReturn.getOrDefault(process, -1L)) call++;
            returned = Math.max(call, returned);
            lastReturn.put(process, returned);
            if (converted.type().equals("info")) indeterminate.put(client, retired + 1);
            candidates.add(converted);
            Datum request = converted.request();
            events.add(new Timed(new Step(line, process, "invoke", converted.f(), request, Datum.NIL, call), request));
            events.add(new Timed(new Step(line, process, converted.type(), converted.f(), converted.response(),
                    converted.error(), returned), request));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("this is not an operation of an etcd report: " + e.getMessage(), e);
        }
    }

    private void addWatch(Path file, Datum watch) {
        try {
            Map<String, Datum> fields = new HashMap<>(watch.fieldsOrNone());
            fields.put(ReportedWatch.CLIENT, Datum.of(String.valueOf(file.getParent().getFileName())));
            Datum named = new Datum.Fields(fields);
            ReportedWatch.of(named).events().forEach(
                    event -> candidates.addChange(event.revision(), event.update().key(), event.update().value()));
            watches.add(named);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("this is not a watch of an etcd report: " + e.getMessage(), e);
        }
    }

    /** The completion of an indeterminate transaction lists the revisions that it can have made. */
    private Step withCandidates(Timed event) {
        Step line = event.step();
        if (!line.type().equals("info") || !line.f().equals("txn")) return line;
        List<Datum> revisions = candidates.of(event.request()).stream().map(each -> Datum.of("" + each)).toList();
        return new Step(line.line(), line.process(), line.type(), line.f(),
                EtcdReportOperation.map("revisions", new Datum.Items(revisions)), line.error(), line.nanos());
    }
}
