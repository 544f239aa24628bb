package io.minos.scenarios.cluster.program;

import io.minos.nemesis.fault.OperatorActions;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.scenario.Programs;
import io.minos.scenarios.store.NodePlace;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Performs operator actions by the commands under {@code cluster.operators}. */
record OperatorCommands(Programs programs, NodeCommands commands, Map<String, NodePlace> places)
        implements OperatorActions {
    private static final Pattern LEARNER = Pattern.compile("(?i)\\blearner\\b");
    private static final int EVIDENCE_CHARACTERS_MAX = 100;

    @Override
    public void perform(Request request) throws IOException {
        run(request.action().text(), request.node(), values(request));
    }

    @Override
    public Map<String, Boolean> members(String node) throws IOException {
        Map<String, Boolean> members = new TreeMap<>();
        List<NodePlace> now = places.values().stream().map(commands::current).toList();
        run("members", node, Map.of())
                .lines()
                .forEach(line -> LeaderCommand.namedIn(line, now)
                        .ifPresent(member ->
                                members.put(member, !LEARNER.matcher(line).find())));
        return members;
    }

    @Override
    public Optional<String> evidence(Request request) throws IOException {
        String name = request.action().text() + ".evidence";
        if (!programs.commands().containsKey(name)) {
            return Optional.empty();
        }
        String printed = run(name, request.node(), values(request)).strip().replaceAll("\\s+", " ");
        return Optional.of(printed.length() <= EVIDENCE_CHARACTERS_MAX ? printed : "SHA-256 " + Sha256.ofText(printed));
    }

    @Override
    public boolean startsBeforeAdding() {
        return programs.startsBeforeAdding();
    }

    private Map<String, String> values(Request request) {
        Map<String, String> values = new HashMap<>(
                Map.of("data", request.data().toAbsolutePath().toString(), "keep", Long.toString(request.keep())));
        NodePlace via = commands.current(Objects.requireNonNull(places.get(request.via())));
        NodeValues.identity(via, via.name(), via.client()).forEach((name, value) -> values.put("via-" + name, value));
        return values;
    }

    private String run(String name, String node, Map<String, String> values) throws IOException {
        CommandResult result = commands.run(
                "operators." + name,
                Objects.requireNonNull(programs.commands().get(name)),
                Objects.requireNonNull(places.get(node)),
                values);
        if (result.failure().isPresent()) {
            throw new IOException(result.failure().get());
        }
        return result.ended().text();
    }
}
