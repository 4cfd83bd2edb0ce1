package io.drover.sim.bench.year;

import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Fault;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailbackMode;
import io.drover.model.vm.VmSpec;
import io.drover.sim.checks.Checks;
import io.drover.sim.checks.Violation;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Journal;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Stage;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plays {@link OrdinaryEvent}s on Hyper-V-like hosts with the default settings, and with nobody who helps. Single use. */
public final class Year {
    public static final int VMS_PER_HOST = 2;

    /** The share of events that begin within {@link #OVERLAP} of the one before, or during it if that is a rolling update. */
    public static final double OVERLAPPING = 1.0 / 3;

    public static final Duration OVERLAP = Duration.ofSeconds(70);

    private static final long SECOND = 1_000_000_000L;
    private static final long GIB = 1L << 30;
    private static final double DAYS_OF_A_YEAR = 365;

    /** Longer than any event, and than a quarantine after it. A person would have been called by then. */
    private static final long CALM = Duration.ofHours(7).toNanos();

    private final Dice dice;
    private final SimCluster cluster;
    private final Kernel kernel;
    private final Checks checks;
    private final Stage stage;
    private final Downtime downtime;
    private final List<NodeId> hosts = new ArrayList<>();
    private final List<VmId> vms = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();

    /**
     * What came of it. Times are in seconds, summed over all VMs. See {@link Downtime}.
     *
     * @param ofAll the part of {@code downtime} and of {@code least} in which no host could have run any VM
     * @param personNeeded what was wrong, each time that the cluster had not come back by itself
     * @param broken the promises that were broken; the year ends at the first
     * @param journal the latest lines
     */
    public record Outcome(
            int vms,
            int events,
            double downtime,
            double withoutDrover,
            double least,
            double ofAll,
            List<String> needlessRestarts,
            List<String> personNeeded,
            List<Violation> broken,
            List<String> journal) {}

    /** Sets up so many hosts. Two get a witness. */
    public Year(int hostCount, long seed, int journalKept) {
        this.dice = new Dice(seed).of("year of " + hostCount);
        this.cluster = new SimCluster(plan(hostCount), seed, journalKept);
        this.kernel = cluster.world().kernel();
        this.checks = Checks.of(cluster);
        this.stage = new Stage(cluster);
        this.downtime = new Downtime(cluster);
    }

    private ClusterPlan plan(int hostCount) {
        List<ClusterPlan.Node> nodes = new ArrayList<>();
        List<ClusterPlan.Vm> guests = new ArrayList<>();
        for (int number = 1; number <= Math.max(hostCount, 3); number++) {
            NodeId node = new NodeId("node" + number);
            nodes.add(new ClusterPlan.Node(node, 64 * GIB, 16, true, false, number > hostCount, 0));
            if (number <= hostCount) {
                hosts.add(node);
            }
        }
        for (int number = 0; number < hostCount * VMS_PER_HOST; number++) {
            vms.add(new VmId("vm" + (number + 1)));
            VmSpec spec = VmSpec.of(vms.get(number), 4 * GIB);
            guests.add(new ClusterPlan.Vm(spec, Optional.of(hosts.get(number % hostCount)), true).onShare("vms"));
        }
        return new ClusterPlan(
                nodes,
                guests,
                ClusterSettings.initial(true, Map.of()),
                ClusterPlan.usualServers(nodes.size()),
                0,
                true,
                Optional.of(Duration.ofMinutes(15)),
                true,
                false);
    }

    /** Plays so many days. */
    public Outcome play(int days) {
        List<List<OrdinaryEvent>> bursts = bursts(days);
        long gap = Math.max(CALM + updateNanos(), Duration.ofDays(days).toNanos() / (bursts.size() + 1));
        runFor(gap);
        for (int i = 0; i < bursts.size() && !checks.isBroken(); i++) {
            int at = dice.below(hosts.size());
            for (OrdinaryEvent event : bursts.get(i)) {
                begin(event, at);
                runFor(dice.between(SECOND, event == OrdinaryEvent.ROLLING_UPDATE ? updateNanos() : OVERLAP.toNanos()));
                // Overlapping events meet one host as often as two.
                at = dice.chance(0.5) ? at : dice.below(hosts.size());
            }
            runFor(gap);
            trouble().ifPresent(this::callPerson);
        }
        return new Outcome(
                vms.size(),
                bursts.stream().mapToInt(List::size).sum(),
                downtime.withDrover() / 1e9,
                downtime.withoutDrover() / 1e9,
                downtime.least() / 1e9,
                downtime.ofAll() / 1e9,
                downtime.needlessRestarts(),
                List.copyOf(calls),
                checks.violations(),
                cluster.world().journal().lines());
    }

    /** Returns about how long a rolling update of all hosts takes. */
    private long updateNanos() {
        return OrdinaryEvent.ROLLING_UPDATE
                        .length()
                        .plus(OrdinaryEvent.PATCH_REBOOT.length())
                        .toNanos()
                * hosts.size();
    }

    /** Returns the events in a random order, in groups that overlap. */
    private List<List<OrdinaryEvent>> bursts(int days) {
        List<OrdinaryEvent> events = new ArrayList<>();
        for (OrdinaryEvent event : OrdinaryEvent.values()) {
            int subjects = switch (event.scope()) {
                case CLUSTER -> 1;
                case HOST -> hosts.size();
                case VM -> vms.size();
            };
            double expected = event.perYear() * subjects * days / DAYS_OF_A_YEAR;
            for (long left = (long) (expected + dice.share()); left > 0; left--) {
                events.add(dice.below(events.size() + 1), event);
            }
        }
        List<List<OrdinaryEvent>> bursts = new ArrayList<>();
        OrdinaryEvent before = null;
        for (OrdinaryEvent event : events) {
            if (before == null || (before != OrdinaryEvent.BACKUP && !dice.chance(OVERLAPPING))) {
                bursts.add(new ArrayList<>());
            }
            bursts.getLast().add(event);
            before = event;
        }
        return bursts;
    }

    private void begin(OrdinaryEvent event, int at) {
        NodeId host = hosts.get(at);
        List<VmId> guests = vms.stream()
                .filter(cluster.machine(host).hypervisor()::isExecuting)
                .toList();
        List<VmId> choice = guests.isEmpty() ? vms : guests;
        OrdinaryEvent.Place place = new OrdinaryEvent.Place(
                host,
                hosts.get((at + 1) % hosts.size()),
                choice.get(dice.below(choice.size())),
                guests,
                cluster.plan().nodes().stream().map(ClusterPlan.Node::id).toList());
        cluster.world().journal().note("* event " + event);
        event.at(place)
                .forEach(moment -> kernel.plan(
                        kernel.now() + moment.at().toNanos(),
                        () -> moment.acts().forEach(stage::perform)));
        if (event == OrdinaryEvent.PATCH_REBOOT && cluster.machine(host).isAwake()) {
            bootWhenOff(cluster.machine(host), event.length());
        }
    }

    /** The shutdown takes as long as the host's drain. */
    private void bootWhenOff(Machine host, Duration away) {
        kernel.plan(kernel.now() + SECOND, () -> {
            if (host.isPowered()) {
                bootWhenOff(host, away);
            } else {
                kernel.plan(kernel.now() + away.toNanos(), host::powerOn);
            }
        });
    }

    private void runFor(long nanos) {
        cluster.runUntil(kernel.now() + nanos, () -> {
            downtime.poll();
            return checks.isBroken();
        });
    }

    private Optional<String> trouble() {
        Optional<String> problem = cluster.coordinator()
                .flatMap(agent -> agent.node().seat().view())
                .map(view -> Diagnosis.of(view, Validation.of(view), vm -> Optional.empty()).problems().stream()
                        .map(Fault::text)
                        .findFirst())
                .orElse(Optional.of("nobody coordinates"));
        return problem.or(() -> downtime.doAllServe() ? Optional.empty() : Optional.of("a VM does not serve"))
                .filter(_ -> !checks.isBroken());
    }

    /** Puts right what a person could, so that one fault is counted once. */
    private void callPerson(String trouble) {
        calls.add(Journal.seconds(kernel.now()) + ": " + trouble);
        stage.perform(new Act.RepairAll());
        stage.perform(new Act.CancelMaintenance());
        hosts.forEach(host -> stage.perform(new Act.DismissMissedUpdate(host)));
        hosts.forEach(host -> stage.perform(new Act.Resume(host, FailbackMode.NONE)));
        vms.forEach(vm -> stage.perform(new Act.Start(vm)));
        runFor(CALM);
    }
}
