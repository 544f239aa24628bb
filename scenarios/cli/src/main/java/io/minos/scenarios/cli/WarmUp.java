package io.minos.scenarios.cli;

import io.minos.scenarios.launch.console.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs the usual commands once. The launcher keeps the classes that this loads in a class-data archive. */
final class WarmUp {
    private static final String EDN = """
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :type :ok, :f :write, :value 1}
            {:process 0, :type :invoke, :f :read, :value nil}
            {:process 0, :type :ok, :f :read, :value %s}
            """;
    private static final String JSON = """
            {"process":0,"type":"invoke","f":"txn","value":[["append",1,1]]}
            {"process":0,"type":"ok","f":"txn","value":[["append",1,1]]}
            {"process":0,"type":"invoke","f":"txn","value":[["r",1,null]]}
            {"process":0,"type":"ok","f":"txn","value":[["r",1,%s]]}
            """;
    private static final String OWN = """
            {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1}}
            {"index":1,"time":1,"process":"0","type":"invoke","f":"write","value":{"key":"x","value":"1"}}
            {"index":2,"time":2,"process":"0","type":"ok","f":"write","value":{"key":"x","value":"1"}}
            {"index":3,"time":3,"process":"0","type":"invoke","f":"read","value":{"key":"x"}}
            {"index":4,"time":4,"process":"0","type":"ok","f":"read","value":{"key":"x","kv":%s}}
            """;

    private WarmUp() {}

    /** Takes a directory for its files. */
    public static void main(String[] args) throws IOException {
        Main.prepare();
        Path directory = Path.of(args[0]);
        PrintWriter out = Console.on(System.out);
        checks(directory, out);
        Main.execute(new String[] {"run", "--help"}, out, out);
        Main.execute(new String[] {"scenarios"}, out, out);
        Main.execute(new String[] {"targets"}, out, out);
        Main.execute(new String[] {"run", "--target", "etcd", "--dry-run"}, out, out);
        Main.main(new String[] {
            "run",
            "smoke",
            "--time-limit",
            "3s",
            "--out",
            directory.resolve("run").toString()
        });
    }

    /** Checks a history without and with a violation in each format, and returns the exit codes. */
    static List<Integer> checks(Path directory, PrintWriter out) throws IOException {
        Path file = directory.resolve("history");
        return List.of(
                check(file, EDN.formatted("1"), "--model=register", out),
                check(file, EDN.formatted("nil"), "--model=cas-register", out),
                check(file, JSON.formatted("[1]"), "--model=list-append", out),
                check(file, JSON.formatted("[]"), "--model=list-append", out),
                check(file, OWN.formatted("{\"key\":\"x\",\"value\":\"1\"}"), "--json", out),
                check(file, OWN.formatted("null"), "--time-limit=1m", out));
    }

    private static int check(Path file, String history, String option, PrintWriter out) throws IOException {
        return Main.execute(
                new String[] {"check", Files.writeString(file, history).toString(), option}, out, out);
    }
}
