package io.drover.sim.lab;

import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.LeaseTerms;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.ExpectationCheck;
import io.drover.sim.scenario.OperatorCall;
import io.drover.sim.scenario.Result;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.scenario.Stage;
import io.drover.sim.shell.ClusterPlan;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Plays a scenario with real processes and reports the result. */
final class LabPlay {
    /** A running guest writes a hundred times a second, but a busy machine can lag. */
    private static final Duration SPEAKS = Duration.ofSeconds(2);

    private static final Duration POLL_EVERY = Duration.ofMillis(200);

    /** Minimum time to keep watching after the last act. It outlasts leases, sessions and settling. */
    private static final Duration QUIET = Duration.ofSeconds(30);

    /** How long the expectations must hold before the rest of a quiet scenario is skipped. */
    private static final Duration STEADY = Duration.ofSeconds(5);

    private final Scenario scenario;
    private final LabCluster lab;
    private final LabGuests guests;
    private final LabStage stage;
    private final LabTime time;
    private final boolean isWhole;
    private final Consumer<String> tell;
    private final ExecutorService orders = Executors.newSingleThreadExecutor();
    private final List<Stage.Answered> answers = Collections.synchronizedList(new ArrayList<>());
    private final List<String> journal = Collections.synchronizedList(new ArrayList<>());
    private final Set<NodeId> fenced = new TreeSet<>();
    private GetStatusResponse last = GetStatusResponse.getDefaultInstance();
    private long zero;

    private LabPlay(Scenario scenario, LabGuests guests, boolean isWhole, Consumer<String> tell) {
        this.scenario = scenario;
        this.lab = guests.cluster();
        this.guests = guests;
        this.stage = new LabStage(guests, scenario.plan());
        this.time = LabTime.of(scenario);
        this.isWhole = isWhole;
        this.tell = tell;
    }

    /**
     * Plays a scenario that {@link Refusals} accepts.
     *
     * @param guests of a cluster that has not been started
     * @param isWhole whether to play to the end even if the expectations hold and nothing more happens
     * @param tell receives progress as it happens
     */
    static Result play(Scenario scenario, LabGuests guests, boolean isWhole, Consumer<String> tell) {
        LabPlay play = new LabPlay(scenario, guests, isWhole, tell);
        try {
            play.prepare();
            return play.play();
        } finally {
            play.orders.shutdownNow();
            play.stage.close();
        }
    }

    private void prepare() {
        tell.accept("starting " + scenario.plan().nodes().size() + " nodes");
        lab.nodes().forEach(lab::powerOn);
        lab.awaitAllWell(new TreeSet<>(lab.nodes()));
        ClusterSettings settings = scenario.plan().settings();
        SortedMap<String, String> texts = new TreeMap<>(ClusterSettings.SETTINGS.differences(
                settings, ClusterSettings.DEFAULTS.withLease(LeaseTerms.UNSTORED)));
        if (!texts.isEmpty()) {
            send(new Act.Configure(texts));
        }
        settings.placement().racks().list().forEach(rack -> send(new Act.SetRack(rack)));
        // Add the VMs before the rules, or the first VM of an affinity group could not be added alone.
        scenario.plan().vms().forEach(vm -> send(new Act.Add(vm.spec(), vm.owner(), vm.isRunning(), false)));
        settings.rules().forEach(rule -> send(new Act.AddRule(rule)));
        lab.awaitAllWell(new TreeSet<>(lab.nodes()));
        for (ClusterPlan.Vm vm : scenario.plan().vms()) {
            if (vm.isRunning()) {
                String name = vm.spec().id().value();
                Waits.until(
                        name + " counts",
                        LabCluster.LIMIT,
                        () -> guests.executes(name, SPEAKS).isPresent());
            }
        }
    }

    private Result play() {
        zero = System.nanoTime();
        note("all nodes are up and all guests count; " + ExpectationCheck.seconds(time.skipped())
                + " before are left out");
        for (Scenario.Moment moment : scenario.timeline()) {
            lookOnUntil(time.at(moment.at()));
            moment.acts().forEach(this::perform);
        }
        scenario.repairAt().ifPresent(at -> {
            lookOnUntil(time.at(at));
            scenario.repairs().forEach(this::perform);
        });
        Duration over = elapsed();
        Optional<Duration> goodSince = Optional.empty();
        while (elapsed().compareTo(time.end()) < 0) {
            poll();
            goodSince = broken().isEmpty() ? goodSince.or(() -> Optional.of(elapsed())) : Optional.empty();
            boolean isSteady = goodSince
                    .filter(since -> elapsed().minus(since).compareTo(STEADY) >= 0)
                    .isPresent();
            if (!isWhole && isSteady && elapsed().minus(over).compareTo(QUIET) >= 0) {
                note("all is as expected and nothing more happens; the rest until "
                        + ExpectationCheck.seconds(scenario.until()) + " is left out");
                break;
            }
            Waits.pass(POLL_EVERY);
        }
        // The scenario may end during a coordinator change, which is no sign of any other problem.
        last = lab.awaitStatus("a coordinator at the end", GetStatusResponse::getQuorate);
        return result();
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - zero);
    }

    private void lookOnUntil(Duration moment) {
        while (elapsed().compareTo(moment) < 0) {
            Duration left = moment.minus(elapsed());
            // A poll can be slow when no agent answers, so skip it shortly before an act is due.
            if (left.compareTo(POLL_EVERY.multipliedBy(20)) > 0) {
                poll();
            }
            Duration pause = TimeOrder.shorter(left, POLL_EVERY);
            Waits.pass(pause.isNegative() ? Duration.ZERO : pause);
        }
    }

    private void note(String text) {
        String line = String.format(
                Locale.ROOT, "%9.3f %s", elapsed().plus(time.skipped()).toMillis() / 1e3, text);
        journal.add(line);
        tell.accept(line);
    }

    private void perform(Act act) {
        note("* " + act);
        if (act instanceof Act.Command command) {
            orders.execute(() -> order(command));
        } else {
            stage.perform(act);
        }
    }

    private void order(Act.Command command) {
        long at = elapsed().toNanos();
        String refusal = "";
        try {
            send(command);
        } catch (StatusRuntimeException e) {
            refusal = String.valueOf(e.getStatus().getDescription());
        } catch (IllegalStateException e) {
            refusal = String.valueOf(e.getMessage());
        }
        answers.add(new Stage.Answered(at, command.toString(), refusal));
        note("  " + command + (refusal.isEmpty() ? " is accepted" : " is refused: " + refusal));
    }

    /** Sends a command as an ordinary client does. A VM that is added gets a guest first. */
    private void send(Act.Command command) {
        if (command instanceof Act.Add add) {
            guests.add(add);
        } else {
            Object _ = lab.ask(OperatorCall.of(command, LabCluster.context())::send);
        }
    }

    /** Polls the cluster status and records transient states. */
    private void poll() {
        lab.tryStatus().ifPresent(status -> {
            String change = summary(status);
            if (!change.equals(summary(last))) {
                note(change);
            }
            last = status;
        });
        last.getNodesList().stream()
                .filter(node -> node.getFencing() == io.drover.proto.v1.FencingState.FENCING_STATE_FENCED)
                .forEach(node -> fenced.add(new NodeId(node.getName())));
        for (VmStatus vm : last.getVmsList()) {
            guests.wanted(vm.getName(), vm.getDesired() == DesiredState.DESIRED_STATE_RUNNING);
        }
    }

    /** Summarizes the status in one line. */
    private static String summary(GetStatusResponse status) {
        String nodes = status.getNodesList().stream()
                .map(node -> node.getName() + " " + word(node.getState(), "NODE_STATE_"))
                .collect(Collectors.joining(", "));
        String vms = status.getVmsList().stream()
                .map(vm -> vm.getName() + " " + vmState(vm) + (vm.getNode().isEmpty() ? "" : " on " + vm.getNode()))
                .collect(Collectors.joining(", "));
        return "coordinator " + status.getCoordinator() + (status.getQuorate() ? "" : ", not quorate") + "; " + nodes
                + "; " + vms;
    }

    private static String word(Enum<?> constant, String prefix) {
        return constant.name().replace(prefix, "").toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String vmState(VmStatus vm) {
        boolean waits = vm.getState() == VmState.VM_STATE_OFF && vm.getDesired() == DesiredState.DESIRED_STATE_RUNNING;
        return waits ? "waiting" : word(vm.getState(), "VM_STATE_");
    }

    private List<String> broken() {
        List<String> broken =
                new ArrayList<>(ExpectationCheck.of(scenario.expectations(), vms(), nodes(), fenced, Set.of()));
        if (scenario.repairAt().isPresent()) {
            vms().forEach((vm, found) -> {
                if (!found.state().equals("running") && !found.state().equals("off")) {
                    broken.add("VM " + vm + ": is " + found.state() + " after everything was repaired");
                }
            });
        }
        guests.doubles().forEach(text -> broken.add("broken promise 'never two': " + text));
        return broken;
    }

    private Result result() {
        lab.events().stream()
                .filter(event -> event.getKind().equals(EventKind.NODE_FENCED.label()))
                .forEach(event -> fenced.add(new NodeId(event.getSubject())));
        SortedMap<VmId, Result.OfVm> vms = vms();
        List<String> broken = new ArrayList<>(broken());
        broken.addAll(guests.diskFaults(vms));
        return new Result(
                scenario.name(),
                vms,
                nodes(),
                List.copyOf(fenced),
                answers.stream().filter(answer -> !answer.refusal().isEmpty()).toList(),
                broken,
                List.copyOf(journal),
                Result.UNREPEATABLE);
    }

    private SortedMap<NodeId, Result.OfNode> nodes() {
        TreeMap<NodeId, Result.OfNode> nodes = new TreeMap<>();
        scenario.plan().nodes().forEach(node -> nodes.put(node.id(), new Result.OfNode("unknown")));
        last.getNodesList()
                .forEach(node ->
                        nodes.put(new NodeId(node.getName()), new Result.OfNode(word(node.getState(), "NODE_STATE_"))));
        return nodes;
    }

    private SortedMap<VmId, Result.OfVm> vms() {
        TreeMap<VmId, Result.OfVm> vms = new TreeMap<>();
        for (VmStatus vm : last.getVmsList()) {
            String name = vm.getName();
            Optional<String> executes = guests.executes(name, SPEAKS);
            String state = vmState(vm);
            boolean isLie = state.equals("running") && executes.isEmpty();
            vms.put(
                    new VmId(name),
                    new Result.OfVm(
                            executes.or(() -> Optional.of(vm.getNode()).filter(node -> !node.isEmpty()))
                                    .map(NodeId::new),
                            isLie ? "not running" : state,
                            vm.getMessage(),
                            guests.restarts(name),
                            guests.migrations(name),
                            guests.longestSilence(name)));
        }
        return vms;
    }
}
