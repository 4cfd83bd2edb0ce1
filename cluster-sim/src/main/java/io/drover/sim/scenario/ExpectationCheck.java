package io.drover.sim.scenario;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.text.Words;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TurnReport;
import io.drover.model.windows.WindowsState;
import io.drover.sim.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Compares a scenario's outcome with its expectations. */
public final class ExpectationCheck {
    private final List<String> broken = new ArrayList<>();
    private final SortedMap<VmId, Result.OfVm> vms;
    private final SortedMap<NodeId, Result.OfNode> nodes;

    private ExpectationCheck(SortedMap<VmId, Result.OfVm> vms, SortedMap<NodeId, Result.OfNode> nodes) {
        this.vms = vms;
        this.nodes = nodes;
    }

    /**
     * Describes the unmet expectations; empty if all hold.
     *
     * @param workingUnseen the VMs that count as running, although the status cannot know that
     */
    public static List<String> of(
            Expectations expected,
            SortedMap<VmId, Result.OfVm> vms,
            SortedMap<NodeId, Result.OfNode> nodes,
            Set<NodeId> fenced,
            Set<VmId> workingUnseen) {
        ExpectationCheck verdicts = new ExpectationCheck(vms, nodes);
        expected.vms().forEach((vm, wanted) -> verdicts.vm(vm, wanted, workingUnseen.contains(vm)));
        expected.nodes().forEach(verdicts::node);
        expected.fenced().ifPresent(wanted -> verdicts.exactly("fenced", wanted, fenced));
        expected.maxOutage().forEach(verdicts::outage);
        expected.separate().forEach(verdicts::separate);
        expected.together().forEach(verdicts::together);
        return verdicts.broken;
    }

    /** Describes the unmet expectations about the rolling update and the Windows cluster, which only the simulator has. */
    static List<String> ofWorld(Expectations expected, World world) {
        ExpectationCheck verdicts = new ExpectationCheck(new TreeMap<>(), new TreeMap<>());
        RollingUpdate run = world.ensemble()
                .truth(RecordKey.CONFIG)
                .flatMap(ClusterSettings::rollingUpdateRun)
                .orElse(RollingUpdate.NONE);
        Expectations.OfUpdate update = expected.update();
        update.done().ifPresent(wanted -> verdicts.exactly("updated", wanted, Set.copyOf(run.done())));
        update.failed()
                .ifPresent(wanted -> verdicts.exactly(
                        "failed to update", wanted, run.failed().keySet()));
        update.patched()
                .ifPresent(wanted ->
                        verdicts.exactly("patched", wanted, world.patches().hosts()));
        update.migratedBack()
                .ifPresent(wanted -> verdicts.exactly("migrated back to", wanted, migratedBackTo(world, run)));
        expected.windowsNodes()
                .forEach((node, state) -> verdicts.state(
                        "Windows node " + node, state, world.windows().state(node)));
        expected.roles()
                .forEach((vm, state) -> verdicts.state(
                        "role " + vm, state, world.windows().roles().state(vm)));
        return verdicts.broken;
    }

    /** Describes how the problems of the status differ from those expected. It is empty while nobody coordinates. */
    static Optional<String> ofStatus(Set<FaultKind> expected, Optional<List<Fault>> problems) {
        if (problems.map(all -> all.stream().map(Fault::kind).collect(Collectors.toSet()))
                .equals(Optional.of(expected))) {
            return Optional.empty();
        }
        return Optional.of("problems: "
                + problems.map(all -> all.stream().map(Fault::key).toList().toString())
                        .orElse("no status")
                + " (expected: " + expected.stream().map(Words::of).toList() + ")");
    }

    private void state(String subject, WindowsState expected, WindowsState found) {
        if (!expected.equals(found)) {
            broken.add(subject + ": state " + found.text() + " (expected: " + expected.text() + ")");
        }
    }

    private void vm(VmId vm, Expectations.OfVm expected, boolean isWorkingUnseen) {
        Result.OfVm found = vms.get(vm);
        if (found == null) {
            broken.add("VM " + vm + ": is not clustered");
            return;
        }
        expected.state()
                .filter(state -> !state.equals(found.state()) && !(isWorkingUnseen && state.equals("running")))
                .ifPresent(state -> broken.add(
                        "VM " + vm + ": state " + found.state() + because(found) + " (expected: " + state + ")"));
        boolean isElsewhere = !expected.nodes().isEmpty()
                && found.node().filter(expected.nodes()::contains).isEmpty();
        if (isElsewhere) {
            broken.add("VM " + vm + ": on " + found.node().map(NodeId::value).orElse("no node") + " (expected: on "
                    + new TreeSet<>(expected.nodes()) + ")");
        }
        expected.restarts().ifPresent(restarts -> count(vm, "restarts", found.restarts(), restarts));
        expected.migrations().ifPresent(migrations -> count(vm, "migrations", found.migrations(), migrations));
    }

    private static String because(Result.OfVm found) {
        return found.message().isEmpty() ? "" : ", " + found.message();
    }

    private void count(VmId vm, String what, int found, int expected) {
        if (found != expected) {
            broken.add("VM " + vm + ": " + found + " " + what + " (expected: " + expected + ")");
        }
    }

    private void node(NodeId node, String expected) {
        Result.OfNode found = nodes.get(node);
        String state = found == null ? "unknown" : found.state();
        if (!state.equals(expected)) {
            broken.add("node " + node + ": state " + state + " (expected: " + expected + ")");
        }
    }

    private void exactly(String what, Set<NodeId> expected, Set<NodeId> found) {
        if (!expected.equals(found)) {
            broken.add(what + ": " + new TreeSet<>(found) + " (expected: " + new TreeSet<>(expected) + ")");
        }
    }

    private void outage(VmId vm, Duration most) {
        Result.OfVm found = vms.get(vm);
        if (found != null && found.longestOutage().compareTo(most) > 0) {
            broken.add("VM " + vm + ": stood still for " + seconds(found.longestOutage()) + " (expected: at most "
                    + seconds(most) + ")");
        }
    }

    /** Formats a duration in seconds. */
    public static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }

    private void separate(List<VmId> group) {
        Set<NodeId> seen = new HashSet<>();
        for (VmId vm : group) {
            Optional<NodeId> node = nodeOf(vm);
            if (node.isPresent() && !seen.add(node.get())) {
                broken.add("VMs " + group + ": two of them on " + node.get() + " (expected: separate)");
                return;
            }
        }
    }

    private void together(List<VmId> group) {
        Set<NodeId> seen = new TreeSet<>();
        group.forEach(vm -> nodeOf(vm).ifPresent(seen::add));
        if (seen.size() > 1) {
            broken.add("VMs " + group + ": on " + seen + " (expected: together)");
        }
    }

    private Optional<NodeId> nodeOf(VmId vm) {
        return Optional.ofNullable(vms.get(vm))
                .filter(found -> found.state().equals("running"))
                .flatMap(Result.OfVm::node);
    }

    private static Set<NodeId> migratedBackTo(World world, RollingUpdate run) {
        return world.ensemble().truth(RecordKey.CONFIG).stream()
                .flatMap(settings -> settings.updateHistory().turnsOf(run).stream())
                .filter(TurnReport::hasTakenAMigration)
                .map(TurnReport::node)
                .collect(Collectors.toSet());
    }
}
