package io.drover.sim.scenario;

import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.update.RollingUpdateTask;
import io.drover.sim.kernel.Journal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Plays the scenarios of one {@link WindowsRule}. Each method describes what went against the rule or an invariant. */
public final class WindowsRuleTrial {
    private static final long MENDED_AT = Duration.ofMinutes(6).toNanos();

    private final WindowsRule rule;

    /** What else happens while a rolling update meets the fault. */
    public enum Beside {
        NOTHING(""),
        HOST_DIES("""
                  - {at: 3m, power: {node: node2, on: false}}
                  - {at: 4m, power: {node: node2, on: true}}
                """),
        /** The coordinator's is among them. */
        AGENTS_RESTART("""
                  - {at: 200s, process: {node: node1, action: restart}}
                  - {at: 210s, process: {node: node2, action: restart}}
                  - {at: 220s, process: {node: node3, action: restart}}
                """);

        private final String steps;

        Beside(String steps) {
            this.steps = steps;
        }
    }

    public WindowsRuleTrial(WindowsRule rule) {
        this.rule = rule;
    }

    /** The fault lasts until the status has to show it. Then a person drains a host. */
    public List<String> statusAndDrain() {
        Play play = play("""
                  - {at: 10s, %s}
                  - {at: %dm, drain: {node: node1}}
                until: %ds
                """.formatted(rule.fault(), rule.minutesToShow(), 60 * rule.minutesToShow() + 30));
        Result result = play.play();
        List<String> wrong = new ArrayList<>(result.broken());
        ClusterView view = play.cluster()
                .coordinator()
                .flatMap(agent -> agent.node().seat().view())
                .orElseThrow();
        Set<Cause> causes = Diagnosis.of(view, Validation.NONE, vm -> Optional.empty()).problems().stream()
                .map(Fault::cause)
                .collect(Collectors.toSet());
        if (!causes.equals(rule.causes())) {
            wrong.add("the status has " + causes + " (expected: " + rule.causes() + ")");
        }
        if (result.refused().isEmpty() == (rule.blocks() == WindowsRule.Blocks.DRAIN)) {
            wrong.add("the drain is " + (result.refused().isEmpty() ? "accepted" : "refused: " + result.refused()));
        }
        return wrong;
    }

    /**
     * The fault begins while the first host installs, or before the update. If it blocks a reboot, it ends at six minutes, and otherwise never.
     * Either way, all hosts are updated.
     */
    public List<String> update(Beside beside) {
        boolean blocks = rule.blocks() != WindowsRule.Blocks.NOTHING;
        Play play = play("""
                  - {at: 1s, updateTimes: {update: 2m, reboot: 5s}}
                  - {at: 80s, startMaintenance: {limit: 30m}}
                  - {at: %s, %s}
                  - {at: 150s, updateTimes: {update: 3s, reboot: 5s}}
                %s%s
                until: 20m
                expect: {update: {done: %s, failed: []}}
                """.formatted(
                        rule.precedesUpdate() ? "1s" : "140s",
                        rule.fault(),
                        beside.steps,
                        blocks ? "  - {at: 6m, " + rule.remedy() + "}" : "",
                        rule.hosts() == 2 ? "[node1, node2]" : "[node1, node2, node3]"));
        List<String> wrong = new ArrayList<>();
        play.cluster().updates().onCommand((host, task) -> {
            if (blocks && task == RollingUpdateTask.REBOOT_COMMAND && play.now() < MENDED_AT) {
                wrong.add(host + " is rebooted at " + Journal.seconds(play.now()));
            }
        });
        Result result = play.play();
        wrong.addAll(result.broken());
        if (beside != Beside.HOST_DIES && result.vms().values().stream().anyMatch(vm -> vm.restarts() > 0)) {
            wrong.add("a role has restarted: " + result.vms());
        }
        return wrong;
    }

    private Play play(String timeline) {
        String text = """
                nodes: [{name: node1}, {name: node2}, {name: node3, witness: %b}]
                registrations: true
                atomicSwitchOver: true
                windowsCluster:
                  storage: %s
                  roles: [{name: sql, owner: node1, monitored: true}, {name: web, owner: node2}]
                timeline:
                """.formatted(rule.hosts() == 2, rule.storage()) + timeline;
        return new Play(ScenarioReader.read(text, Path.of(rule + ".yaml")), 0);
    }
}
