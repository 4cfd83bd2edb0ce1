package io.drover.sim.scenario;

import io.drover.coordination.RecordKind;
import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.problem.Fault;
import io.drover.model.text.Words;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmState;
import io.drover.sim.checks.Checks;
import io.drover.sim.checks.Tally;
import io.drover.sim.checks.Violation;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Journal;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.shell.Ledger;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Plays a scenario in virtual time. */
public final class Play {
    /** This many failures means that every attempt fails. */
    private static final int ALWAYS = 99;

    private static final int PREVIEWS_ONE_IN = Integer.getInteger("drover.previews.oneIn", 4);

    private static final long SECOND = 1_000_000_000L;
    private static final long ELECTION = 60 * SECOND;

    private final Scenario scenario;
    private final SimCluster cluster;
    private final Kernel kernel;
    private final Checks checks;
    private final Stage stage;
    private final RecoveryCheck recovery;
    private final Set<NodeId> fenced = new TreeSet<>();

    /** When a record last changed. */
    private long storedAt;

    private BooleanSupplier isOver = () -> false;

    /**
     * Sets up the cluster.
     *
     * @param journalKept how many of the newest lines of the journal to keep
     */
    public Play(Scenario scenario, int journalKept) {
        this.scenario = scenario;
        this.cluster = new SimCluster(scenario.plan(), scenario.seed(), journalKept);
        this.kernel = cluster.world().kernel();
        this.checks = Checks.of(cluster);
        checks.watch(Play::problems);
        checks.compare(new SimUptime(cluster));
        this.stage = new Stage(cluster);
        this.recovery = new RecoveryCheck(scenario, cluster, checks, stage, () -> storedAt);
        cluster.world().ensemble().writes().observe((writer, epoch, changed) -> changed.forEach(this::changed));
    }

    private static List<Fault> problems(ClusterView view, Function<VmId, Optional<Instant>> since) {
        return Diagnosis.of(view, Validation.NONE, since).problems();
    }

    /** Plays a scenario, and compares its end with the expectations. */
    public static Result play(Scenario scenario, int journalKept) {
        return new Play(scenario, journalKept).play();
    }

    /** Plays a scenario only until an invariant breaks, and returns what has broken. That includes its expectations. */
    public static List<String> untilBroken(Scenario scenario) {
        Play play = new Play(scenario, 0);
        play.isOver = play.checks::isBroken;
        return play.play().broken();
    }

    Result play() {
        List<Violation> broken = playTimeline();
        // The result shows the end of the timeline, unless what follows has gone wrong.
        Result result = result(broken);
        List<Violation> later = broken.isEmpty() ? finish() : List.of();
        return later.isEmpty() ? result : result(later);
    }

    /** Plays the scenario, once, and returns the promises that were broken. */
    public List<Violation> run() {
        List<Violation> broken = playTimeline();
        return broken.isEmpty() ? finish() : broken;
    }

    private List<Violation> finish() {
        List<Violation> broken = scenario.repairAt().isPresent() ? testForecasts() : List.of();
        return broken.isEmpty() ? checks.conclude() : broken;
    }

    /** Each test changes the cluster, so a history ends with only one. */
    private List<Violation> testForecasts() {
        Dice dice = new Dice(scenario.seed()).of("last requests");
        return dice.below(PREVIEWS_ONE_IN) == 0
                ? new LastRequests(cluster, checks, stage).play(dice)
                : LastLoss.play(cluster, checks, scenario.seed());
    }

    private List<Violation> playTimeline() {
        cluster.world().faultRates(scenario.faultRates());
        if (!scenario.faultRates().isFair() || !scenario.faults().isEmpty()) {
            cluster.updates().noteFault();
        }
        for (Scenario.GuestFault fault : scenario.faults()) {
            int times = fault.times() >= ALWAYS ? Integer.MAX_VALUE : fault.times();
            cluster.world().faults().fail(fault.vm(), fault.act(), times, fault.onlyOn());
        }
        scenario.timeline()
                .forEach(moment ->
                        kernel.plan(moment.at().toNanos(), () -> moment.acts().forEach(stage::perform)));
        long end = scenario.until().toNanos();
        if (scenario.repairAt().isPresent()) {
            cluster.runUntil(scenario.repairAt().get().toNanos(), checks::isBroken);
            Optional<Violation> failure = checks.isBroken() ? Optional.empty() : recovery.play();
            return checks.isBroken() ? checks.violations() : failure.stream().toList();
        }
        cluster.runUntil(end, isOver);
        // The scenario may end during an election, which is no sign of any other problem.
        while (!isOver.getAsBoolean() && cluster.coordinator().isEmpty() && kernel.now() < end + ELECTION) {
            cluster.runUntil(kernel.now() + SECOND);
        }
        return checks.violations();
    }

    /** Returns the virtual time, in nanoseconds. */
    public long now() {
        return kernel.now();
    }

    public SimCluster cluster() {
        return cluster;
    }

    /** Returns what has been judged and excused so far. */
    public Tally tally() {
        return checks.tally();
    }

    public Journal journal() {
        return cluster.world().journal();
    }

    private void changed(Ensemble.Changed change) {
        if (change.after() instanceof VmRecord
                || change.after() instanceof NodeRecord
                || change.after() instanceof Operation) {
            storedAt = kernel.now();
        }
        if (change.after() instanceof NodeRecord node && node.fencing() == FencingState.FENCED) {
            fenced.add(node.id());
        }
        if (change.key().kind().equals(RecordKind.VMS)) {
            Ledger ledger = cluster.ledger();
            VmId vm = new VmId(change.key().name());
            boolean isWanted = change.after() instanceof VmRecord record && record.desired() == DesiredState.RUNNING;
            // A role's record only follows what Windows does.
            ledger.wanted(vm, isWanted || cluster.world().windows().roles().contains(vm));
        }
    }

    private Result result(List<Violation> violations) {
        Optional<ClusterView> view =
                cluster.coordinator().flatMap(agent -> agent.node().seat().view());
        TreeMap<NodeId, Result.OfNode> nodes = new TreeMap<>();
        cluster.plan().nodes().forEach(node -> nodes.put(node.id(), new Result.OfNode(node(node.id(), view))));
        TreeMap<VmId, Result.OfVm> vms = new TreeMap<>();
        for (VmRecord record : cluster.world().ensemble().truth(RecordKind.VMS)) {
            vms.put(record.id(), vm(record, view));
        }
        cluster.ledger().accounts().forEach((vm, account) -> {
            if (!vms.containsKey(vm) && !account.hosts().isEmpty()) {
                vms.put(vm, unmanaged(vm, account));
            }
        });
        List<String> broken = new ArrayList<>(ExpectationCheck.of(
                scenario.expectations(),
                vms,
                nodes,
                fenced,
                view.map(this::workingUnseen).orElse(Set.of())));
        broken.addAll(ExpectationCheck.ofWorld(scenario.expectations(), cluster.world()));
        scenario.expectations()
                .problems()
                .flatMap(kinds ->
                        ExpectationCheck.ofStatus(kinds, view.map(known -> problems(known, vm -> Optional.empty()))))
                .ifPresent(broken::add);
        for (Violation violation : violations) {
            broken.add("broken promise '" + violation.invariant() + "' at " + Journal.seconds(violation.atNanos())
                    + ": " + violation.text());
        }
        return new Result(
                scenario.name(),
                vms,
                nodes,
                List.copyOf(fenced),
                stage.answers().stream()
                        .filter(answer -> !answer.refusal().isEmpty())
                        .toList(),
                broken,
                cluster.world().journal().lines(),
                cluster.world().journal().fingerprint());
    }

    /** The secondary network carries only renewals, so the VMs of a host that has no other are always Unmonitored. */
    private Set<VmId> workingUnseen(ClusterView view) {
        return cluster.world().machines().stream()
                .filter(host -> !cluster.world().network().isAttached(host.number()) && cluster.isRenewing(host.id()))
                .flatMap(host -> view.vms().on(host.id()).stream())
                .filter(vm ->
                        cluster.isWorking(vm.id()) && VmStates.of(vm, view).state() == VmState.UNMONITORED)
                .map(VmRecord::id)
                .collect(Collectors.toSet());
    }

    private String node(NodeId node, Optional<ClusterView> view) {
        NodeView known = view.map(ClusterView::nodes).map(all -> all.get(node)).orElse(null);
        if (known == null || view.isEmpty()) {
            return "unknown";
        }
        return Words.of(NodeStates.of(known, view.get()));
    }

    /** Returns the result for an unmanaged guest. */
    private Result.OfVm unmanaged(VmId vm, Ledger.Account account) {
        return new Result.OfVm(
                account.hosts().stream().findFirst(),
                "running",
                "it is not clustered",
                account.restarts(),
                account.migrations(),
                Duration.ofNanos(cluster.ledger().longestOutage(vm)));
    }

    private Result.OfVm vm(VmRecord record, Optional<ClusterView> view) {
        VmId vm = record.id();
        Ledger.Account account = cluster.ledger().account(vm);
        Optional<VmStates.Condition> condition = view.map(known -> VmStates.of(record, known));
        String state = condition.map(found -> word(record, found)).orElse("unknown");
        if (state.equals("running") && account.hosts().isEmpty()) {
            state = "not running";
        } else if (state.equals("off") && !account.hosts().isEmpty()) {
            state = "off, and executes";
        }
        Optional<NodeId> node = account.hosts().isEmpty()
                ? record.phase().node()
                : account.hosts().stream().findFirst();
        return new Result.OfVm(
                node,
                state,
                condition.map(VmStates.Condition::message).orElse(""),
                account.restarts(),
                account.migrations(),
                Duration.ofNanos(cluster.ledger().longestOutage(vm)));
    }

    private static String word(VmRecord record, VmStates.Condition condition) {
        boolean waits = condition.state() == VmState.OFF && record.desired() == DesiredState.RUNNING;
        return waits ? "waiting" : Words.of(condition.state());
    }
}
