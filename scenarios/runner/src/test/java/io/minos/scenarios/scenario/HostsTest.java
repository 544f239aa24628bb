package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostsTest {
    private static final String REST = "\nname: far\nworkloads: [{kind: register}]\nfaults: [{kind: FAULT}]\n";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{n1: ssh a, n2: docker exec -i b, n3: {run: 'ssh \"c d\"', address: 10.0.0.3, directory: /data}} | 3",
                "namespaces | 3"
            })
    void a_file_says_where_nodes_run_and_is_written_as_it_was_read(String hosts, int nodes) {
        Scenario scenario =
                ScenarioFile.parse("far.yaml", "cluster: {hosts: " + hosts + "}" + REST.replace("FAULT", "kill"));

        assertThat(scenario.cluster().nodes()).isEqualTo(nodes);
        assertThat(scenario.cluster().hosts()).hasValue(Hosts.parse("--hosts", hosts));
        assertThat(ScenarioFile.parse("again.yaml", ScenarioText.full(scenario)))
                .isEqualTo(scenario);
    }

    @Test
    void the_command_line_has_its_say_and_says_how_many_nodes_there_are() {
        Scenario scenario = ScenarioFile.parse("far.yaml", REST.replace("FAULT", "kill"));
        Hosts two = Hosts.parse("--hosts", "{n1: ssh a, n2: ssh b}");

        assertThat(new Overrides(RunOptions.NONE.with(RunOption.HOSTS, "{n1: ssh a, n2: ssh b}"))
                        .apply(scenario)
                        .cluster())
                .extracting(Scenario.Cluster::nodes, Scenario.Cluster::hosts)
                .containsExactly(2, Optional.of(two));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "docker exec web | docker,exec,-i,web",
                "docker exec -it web | docker,exec,-it,web",
                "kubectl -n db exec p -- | kubectl,-n,db,exec,-i,p,--",
                "ssh exec | ssh,exec",
                "ssh -i key a sudo docker exec web | ssh,-i,key,a,sudo,docker,exec,-i,web",
                "docker run --network container:etcd tools | docker,run,-i,--network,container:etcd,tools",
                "kubectl -n debug exec p -c debug -- | kubectl,-n,debug,exec,-i,p,-c,debug,--"
            })
    void docker_and_kubectl_are_told_to_pass_input_on(String run, String words) {
        assertThat(new Hosts.Place(run, Optional.empty(), "/tmp").words()).isEqualTo(List.of(words.split(",")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cluster: {hosts: elsewhere} | kill | far.yaml line 1, column 11: cluster.hosts must be namespaces, or a command prefix",
                "cluster: {hosts: {n1: ssh a, n3: ssh c}} | kill | far.yaml line 1, column 11: cluster.hosts.n2 is missing, and there is n3",
                "cluster: {nodes: 3, hosts: {n1: ssh a}} | kill | there must be a host for each of the 3 nodes, not 1",
                "cluster: {hosts: {n1: {run: ssh a, address: a.example}}} | kill | address must look like 10.0.0.1",
                "cluster: {hosts: {n1: kubectl -n db debug etcd-0 --image=tools --}} | kill | cannot be kubectl debug",
                "cluster: {hosts: {n1: \"ssh {host}\"}} | kill | cannot have {host}: Minos fills no names into the prefix of a host",
                "cluster: {hosts: {n1: ssh a}} | disk-full | cannot be disk-full, which needs a file system that Minos has mounted",
                "cluster: {nodes: 3} | loss | cannot be loss, which needs an address for each node: add --hosts namespaces"
            })
    void mistakes_are_found_before_anything_starts(String cluster, String fault, String complaint) {
        String yaml = cluster + REST.replace("FAULT", fault);
        assertThatThrownBy(() -> ScenarioException.located(
                        yaml, () -> Plannable.checked(ScenarioFile.parse("far.yaml", yaml), "far.yaml")))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(complaint);
    }
}
