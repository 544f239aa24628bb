package io.minos.nemesis.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.nemesis.cluster.DataFiles;
import io.minos.nemesis.disk.StoppedFiles;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.fault.OperatorActions;
import io.minos.nemesis.testkit.PaperCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class DeclaredOperatorsTest implements OperatorActions, DataFiles {
    private final PaperCluster nodes = new PaperCluster();
    private final Map<String, Boolean> members = new TreeMap<>(Map.of("n1", true, "n2", true, "n3", true));
    private final List<String> requests = new ArrayList<>();
    private boolean idle;
    private boolean restless;
    private boolean startsFirst;
    private String refusing = "";
    private int snapshots;
    private int staleLists;
    private final DeclaredOperators operators = new DeclaredOperators.Declaration(
                    EnumSet.allOf(OperatorAction.class), this, Duration.ZERO)
            .stackOn(nodes.capabilities().with(DataFiles.class, this))
            .get(DeclaredOperators.class);

    @Override
    public void perform(Request request) throws IOException {
        requests.add(request.action().text() + " via " + request.via()
                + (nodes.running.contains(request.node()) ? "" : " before the start"));
        if (request.via().equals(refusing)) {
            throw new IOException("refused");
        } else if (!idle) {
            switch (request.action()) {
                case REMOVE_MEMBER -> members.remove(request.node());
                case ADD_MEMBER, PROMOTE -> members.put(request.node(), true);
                case ADD_LEARNER -> members.put(request.node(), false);
                default -> snapshots++;
            }
        }
    }

    @Override
    public Map<String, Boolean> members(String node) {
        if (node.equals("n2") && staleLists > 0) {
            staleLists--;
            requests.add("n2 lists n3");
            return Map.of("n1", true, "n2", true, "n3", true);
        }
        return Map.copyOf(members);
    }

    @Override
    public Optional<String> evidence(Request request) {
        return Optional.of(Integer.toString(restless ? ++snapshots : snapshots));
    }

    @Override
    public boolean startsBeforeAdding() {
        return startsFirst;
    }

    @Override
    public Path data(String node) {
        return Path.of(node);
    }

    @Override
    public StoppedFiles files(String node) throws IOException {
        throw new IOException(node + " has no files");
    }

    @Test
    void a_refused_change_goes_to_the_next_node_and_a_finished_one_is_not_repeated() throws IOException {
        refusing = "n1";
        operators.remove("n3");
        operators.remove("n3");
        assertThat(requests).containsExactly("remove-member via n1", "remove-member via n2");

        operators.add("n3", true);
        assertThat(operators.list()).containsExactly("n1", "n2", "n3#2 (learner)");
    }

    @Test
    void a_name_is_used_again_only_when_every_member_knows_of_its_removal() throws IOException {
        operators.remove("n3");
        nodes.running.remove("n3");
        staleLists = 2;

        operators.add("n3", false);

        assertThat(requests)
                .containsExactly(
                        "remove-member via n1", "n2 lists n3", "n2 lists n3", "add-member via n1 before the start");
    }

    @Test
    void a_node_is_started_before_it_is_added_only_if_the_store_says_so() throws IOException {
        operators.add("n4", false);
        startsFirst = true;
        operators.add("n5", false);

        assertThat(requests).containsExactly("add-member via n1 before the start", "add-member via n1");
    }

    @Test
    void an_action_that_succeeds_and_does_nothing_does_not_count() throws IOException {
        assertThat(operators.snapshot("n2")).contains("from \"0\" to \"1\"");
        members.put("n3", false);
        idle = true;

        assertThatThrownBy(() -> operators.snapshot("n2")).hasMessageContaining("is still \"1\"");
        assertThatThrownBy(() -> operators.remove("n2")).hasMessageContaining("succeeded, but the members");
        assertThatThrownBy(() -> operators.add("n4", false)).hasMessageContaining("succeeded, but the members");
        assertThatThrownBy(() -> operators.promote("n3")).hasMessageContaining("n3=false");
        restless = true;
        assertThatThrownBy(() -> operators.compact("n2", 1)).hasMessageContaining("changes by itself");
    }
}
