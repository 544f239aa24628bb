package io.minos.scenarios.launch.doctor;

import io.minos.scenarios.scenario.Scenario;

/** What to change after each kind of failure, in the terms in which the store was described. */
record Remedies(
        String version,
        String start,
        String restart,
        String addLeader,
        String leader,
        String request,
        String missingKey,
        String casMismatch,
        String casMatch,
        String ownNode,
        String peers,
        String manual) {
    private static final Remedies ADAPTER = new Remedies(
            "add a command version",
            "The command start must run the store in the foreground, listening at {host} and {port}."
                    + " It runs in the scenario's directory.",
            "The command start must also work on the data of a killed node, and the adapter must connect again",
            "add a command leader",
            "The command leader must print the leader's name or address in its last line.",
            "Check how the adapter sends this request; its log is in nodes/adapters.",
            "Answer error 20 for a missing key.",
            "Answer error 22 and write nothing if the key does not hold \"from\", or error 10 to every cas.",
            "The key's value must be compared with \"from\", and replaced by \"to\". Compare values of one type:"
                    + " \"from\" is a number, and the store may return a string.",
            "The adapter must ask only the node at {host} and {port}",
            "{peers}, {cluster} or a list",
            "docs/reference/protocol.md has the messages.");
    private static final Remedies JAVA = new Remedies(
            "override version",
            "The method command must run the store in the foreground, listening at node.client().",
            "The method command must also work on the data of a killed node",
            "override isLeader",
            "The method isLeader must return true at the leader, within 700 ms.",
            "Check how the store's class sends this request; minos.log has the stack traces.",
            "Return null for a missing key.",
            "Return false and write nothing if the key does not have the expected value.",
            "Return true if the key has the expected value.",
            "A connection must ask only the node at its address",
            "node.peers()",
            "docs/java-store.md has the methods.");

    static Remedies of(Scenario scenario) {
        return scenario.cluster().target().isProgram() ? ADAPTER : JAVA;
    }
}
