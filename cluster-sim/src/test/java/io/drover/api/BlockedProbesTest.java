package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.NodeStatus;
import io.drover.sim.scenario.Play;
import io.drover.sim.scenario.ScenarioReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockedProbesTest {
    /** One of the hosts is the coordinator. */
    @ParameterizedTest
    @ValueSource(strings = {"node1", "node2", "node3"})
    void aHostBehindAFirewallIsNamedUntilTheFirewallOpens(String host) {
        assertThat(changes(true, 150, """
              - {at: 0s, firewall: {node: %1$s, blocks: true}}
              - {at: 90s, firewall: {node: %1$s, blocks: false}}
            """.formatted(host))).containsExactly("", host, "");
    }

    @Test
    void aLaterFirewallIsFoundAlthoughAnotherMachineAnswers() {
        assertThat(changes(true, 400, """
              - {at: 30s, firewall: {node: node2, blocks: true}, impostor: {node: node2, answers: true}}
            """)).containsExactly("", "node2");
    }

    @Test
    void aHostThatWasOffWhenItsTurnCameIsNotNamed() {
        assertThat(changes(true, 480, """
              - {at: 299s, power: {node: node2, on: false}}
              - {at: 400s, power: {node: node2, on: true}}
            """)).containsExactly("");
    }

    @Test
    void aQemuHostIsNotNamed() {
        assertThat(changes(false, 90, """
              - {at: 0s, firewall: {node: node2, blocks: true}}
            """)).containsExactly("");
    }

    /** Returns the hosts that the status names, once for each change. */
    private static List<String> changes(boolean isHyperv, int seconds, String timeline) {
        String scenario = """
            name: probes of running hosts
            registrations: %s
            nodes: {count: 3, memory: 64GiB, cpus: 16, fencing: none}
            until: %ds
            timeline:
            %s\
            """.formatted(isHyperv, seconds, timeline);
        Play play = new Play(ScenarioReader.read(scenario, Path.of("probes.yaml")), 0);
        List<String> changes = new ArrayList<>(List.of(""));
        for (int second = 2; second < seconds; second += 2) {
            play.cluster()
                    .world()
                    .kernel()
                    .plan(
                            Duration.ofSeconds(second).toNanos(),
                            () -> named(play)
                                    .filter(hosts -> !hosts.equals(changes.getLast()))
                                    .ifPresent(changes::add));
        }
        assertThat(play.run()).isEmpty();
        return changes;
    }

    private static Optional<String> named(Play play) {
        return play.cluster()
                .coordinator()
                .flatMap(agent -> agent.node().seat().view())
                .map(view -> view.nodes().values().stream()
                        .map(node -> StatusResponses.node(node, view).build())
                        .filter(node -> node.getBlockedProbesCount() > 0)
                        .map(NodeStatus::getName)
                        .collect(Collectors.joining(" ")));
    }
}
