package io.minos.checker.history.imported.etcd;

import io.minos.checker.history.Datum;
import io.minos.checker.history.HarnessFailure;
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
    /** The operation that stands for one response of a watch. */
    public static final String WATCH_RESPONSE = "watch-events";

    public static final String OPERATIONS = "operations.json";
    private static final Pattern BEGINNING = Pattern.compile("[\\s\\[]*\\{\\s*\"(ClientI[dD]|Input)\"\\s*:");

    /**
     * An invocation or a completion. At the same time invocations come first, so that the operations count as
     * concurrent.
     */
    public record Step(long line, String process, String type, String f, Datum value, Datum error, long nanos) {}

    /** @param place the report's directory, or the one file that was read */
    public record Content(Path place, List<Step> steps, List<String> remarks) {}

    /** Reads the JSON objects of a file. */
    public interface JsonSource {
        /**
         * Returns remarks about the file.
         *
         * @param objects takes each with its line, and throws an IllegalArgumentException if it is wrong
         */
        List<String> read(Path file, ObjLongConsumer<Datum> objects);
    }

    private final List<Step> events = new ArrayList<>();
    private final Map<String, Long> lastReturn = new HashMap<>();
    private final Map<String, Integer> indeterminate = new HashMap<>();
    private int watches;
    private long endNanos;
    private boolean marksCreations;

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
            return entries.filter(EtcdReport::isClient)
                    .map(client -> client.resolve(name))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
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
        Path directory = !inReport
                ? file
                : file.getNameCount() > 2 ? file.resolve("../..").normalize() : client.getParent();
        List<Path> files = inReport ? files(client.getParent()) : List.of(file);
        EtcdReport report = new EtcdReport();
        List<String> remarks = new ArrayList<>();
        for (Path each : files) {
            source.read(each, report::add).forEach(remark -> remarks.add(inReport ? each + ": " + remark : remark));
        }
        List<Path> watches = inReport ? ofClients(client.getParent(), "watch.json") : List.of();
        watches.forEach(each ->
                source.read(each, (watch, line) -> report.marksCreations |= ReportedWatch.marksCreations(watch)));
        watches.forEach(each -> source.read(each, (watch, line) -> report.addWatch(each, watch, line)));
        report.events.sort(Comparator.comparingLong(Step::nanos)
                .thenComparing(step -> !step.type().equals("invoke")));
        if (files.size() > 1) {
            remarks.add("the operations of all " + files.size() + " clients of the report are checked together");
        }
        return new Content(directory, report.events, remarks);
    }

    private void add(Datum operation, long line) {
        try {
            Datum input = operation.field("Input");
            if (input.field("Type").equals(Datum.of("defragment"))) return;
            EtcdReportOperation converted = EtcdReportOperation.of(input, operation.field("Output"));
            String client = (operation.field("ClientId").equals(Datum.NIL)
                            ? operation.field("ClientID")
                            : operation.field("ClientId"))
                    .toString();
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
            endNanos = Math.max(endNanos, returned);
            events.add(new Step(line, process, "invoke", converted.f(), converted.request(), Datum.NIL, call));
            events.add(new Step(
                    line, process, converted.type(), converted.f(), converted.response(), converted.error(), returned));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("this is not an operation of an etcd report: " + e.getMessage(), e);
        }
    }

    /** A response without a time counts as received at the end. Each has a process of its own, so that they may be simultaneous. */
    private void addWatch(Path file, Datum watch, long line) {
        try {
            String name = ++watches + " of " + file.getParent().getFileName();
            ReportedWatch reported = ReportedWatch.of(name, watch, marksCreations);
            long nanos = 0;
            for (ReportedWatch.Response response : reported.responses()) {
                nanos = Math.max(nanos, response.nanos() == 0 ? endNanos : response.nanos());
                String process = "watch." + events.size();
                events.add(new Step(line, process, "invoke", WATCH_RESPONSE, reported.request(), Datum.NIL, nanos));
                events.add(new Step(line, process, "ok", WATCH_RESPONSE, response.value(), Datum.NIL, nanos));
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("this is not a watch of an etcd report: " + e.getMessage(), e);
        }
    }
}
