package io.minos.scenarios.cluster.attach;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.StoreRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the operator actions of real stores behind adapters. */
@Timeout(240)
@Tag("programs")
class OperatedAdapterTest {
    @TempDir
    Path directory;

    @Test
    void each_action_of_the_etcd_example_takes_effect_and_one_triggers_a_fault() throws IOException {
        StoreRuns.assumeInstalled("etcd");
        StoreRuns.assumeInstalled("python3");
        Judgement judgement = StoreRuns.run(directory, Verdict.VALID, """
                cluster: {target: "program:../examples/etcd-adapter/etcd.yaml"}
                workloads: [{kind: register}]
                duration: 8s
                faults:
                  - {kind: transfer-leader, target: follower, at: 500ms, for: 50ms}
                  - {kind: snapshot, at: 600ms, for: 50ms}
                  - {kind: compact, parameters: {keep: 1}, at: 700ms, for: 50ms}
                  - {kind: pause, when: {after: compaction}, for: 50ms}
                  - {kind: defragment, at: 800ms, for: 50ms}
                  - {kind: member-add-learner, at: 900ms, for: 50ms}
                """);

        assertThat(judgement.effectiveFaults()).hasSize(6);
    }

    /** The temporary directory is closed to other users, as root's home is. */
    @Test
    void a_standby_that_runs_as_another_user_is_promoted() throws IOException {
        StoreRuns.assumeInstalled("redis-server");
        StoreRuns.assumeInstalled("python3");
        StoreRuns.assumeNamespaces();
        Files.writeString(directory.resolve("start.sh"), """
                chown nobody "$1" && exec setpriv --reuid nobody --pdeathsig KILL redis-server --dir "$1" \\
                  --bind 127.0.0.1 --port "$2" --appendonly yes --repl-diskless-sync-delay 0 ${3:+--replicaof ${3%:*} ${3#*:}}
                """);
        Files.writeString(directory.resolve("adapter.py"), """
                import json, subprocess, sys
                def call(*words):
                    return subprocess.run(["redis-cli", "-p", sys.argv[1], *map(str, words)],
                                          capture_output=True, text=True).stdout.strip()
                def answer(body):
                    if body["type"] == "init":
                        return {}
                    if body["type"] == "cas" or not call("role").startswith("master"):
                        return {"type": "error", "code": 10 if body["type"] == "cas" else 11}
                    if body["type"] == "write":
                        return {} if call("set", body["key"], body["value"]) == "OK" else {"type": "error", "code": 13}
                    value = call("eval", "return redis.call('get', KEYS[1]) or 'none'", 1, body["key"])
                    return {"value": value} if value.lstrip("-").isdigit() else {
                        "type": "error", "code": 20 if value == "none" else 13}
                for message in map(json.loads, sys.stdin):
                    body = message["body"]
                    body = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]} | answer(body)
                    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
                """);
        Judgement judgement = StoreRuns.run(directory, Verdict.VALID, """
                cluster:
                  nodes: 2
                  ports: [client]
                  start: sh start.sh {data} {port} {peers}
                  join: sh start.sh {data} {port} {peers}
                  roles: {primary: {nodes: [n1], start: "sh start.sh {data} {port}"}}
                  adapter: python3 adapter.py {port}
                  leaderOnly: true
                  leader: sh -c 'redis-cli -p {port} role | sed -n s/^master$/{name}/p'
                  operators: {promote: "redis-cli -p {port} replicaof no one"}
                workloads: [{kind: register}]
                promises: {reads: eventual, durable: false, settle: 1s}
                duration: 5s
                faults:
                  - {kind: failover, at: 1s, for: 500ms}
                  - {kind: command, target: n2, at: 2s, for: 200ms, inject: "redis-cli -p {port} config set hz 1",
                     heal: "redis-cli -p {port} config set hz 10", evidence: "redis-cli -p {port} config get hz | grep -x 1"}
                """);

        assertThat(judgement.effectiveFaults()).hasSize(2);
        assertThat(judgement.faults().get(0).evidence()).anyMatch(line -> line.contains("n1 → n2"));
    }
}
