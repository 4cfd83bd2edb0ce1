package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.FakeHost;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.SpareCapacity;
import io.drover.engine.coordinator.status.Explanation;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeMode;
import io.drover.model.problem.FailureImpact;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.LocalFolder;
import io.drover.model.settings.AffinityRule;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Need;
import io.drover.model.vm.Priority;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Dry runs, {@code validate}, {@code capacity} and {@code explain} agree on random clusters, with each other and with what then happens. A failure names its seed; {@code -Dseed=N} repeats it, and {@code -Dclusters=N} tries more.
 */
class OneAnswerTest extends AffinityRulesFixture {
    private static final int CLUSTERS = Integer.getInteger("clusters", 80);
    /** Seeds beyond the usual ones that have shown a fault. */
    private static final long[] ONCE_FAILED = {777};

    private static final Need AMD = new Need(Need.Kind.PROCESSOR, List.of("AMD"));

    private final Set<ObstacleKind> met = EnumSet.noneOf(ObstacleKind.class);
    private int possible;

    @Test
    void anExplanationSaysOfEachHostWhatTheDryRunOfThatMoveSays() {
        forAll(
                (cluster, node) -> cluster.view().vms().placedOn(node).forEach(vm -> compareMoves(cluster, vm)),
                ObstacleKind.HOST_CLOSED,
                ObstacleKind.NOT_AN_OWNER,
                ObstacleKind.NO_SWITCH,
                ObstacleKind.NO_MEMORY,
                ObstacleKind.NO_DISK_SPACE,
                ObstacleKind.UNMET_NEED,
                ObstacleKind.STALE_REGISTRATION,
                ObstacleKind.RULE);
    }

    private void compareMoves(ClusterModel cluster, VmRecord vm) {
        MoveKind kind = vm.spec().leavesLive() ? MoveKind.LIVE : MoveKind.RESTART;
        for (Explanation.Candidate host : Explanation.of(vm, cluster.view()).candidates()) {
            Request move =
                    new Request.MigrateVm(Requests.DRY_RUN, vm.id(), Optional.of(host.node()), kind, StoragePlan.NONE);
            if (cluster.ask(move) instanceof Verdict.Planned planned) {
                note(host.obstacle());
                assertThat(host.possible())
                        .as("%s: %s, %s", vm.id(), host, planned)
                        .isEqualTo(planned.plan().blocked().isEmpty());
            }
        }
    }

    @Test
    void aHostCouldBeDrainedExactlyIfItsDryRunLeavesNothing() {
        forAll(
                (cluster, node) -> {
                    Validation.Outlook outlook =
                            Validation.of(cluster.view()).drains().get(node);
                    if (cluster.ask(Requests.as(Requests.DRY_RUN, Requests.drain(node.value())))
                            instanceof Verdict.Planned planned) {
                        note(outlook.obstacle());
                        assertThat(outlook.isPossible())
                                .as("%s, %s", outlook, planned)
                                .isEqualTo(planned.plan().blocked().isEmpty());
                    }
                },
                ObstacleKind.NO_HOST,
                ObstacleKind.STALE_REGISTRATION,
                ObstacleKind.NOT_LIVE);
    }

    @Test
    void theCapacityNamesTheVmsForWhichTheValidationFindsNoHost() {
        forAll(
                (cluster, node) -> {
                    FailureImpact loss =
                            SpareCapacity.failovers(new Round(cluster.view())).lossOf(List.of(node));
                    List<VmId> named = Stream.concat(loss.homeless().stream(), loss.barred().stream())
                            .map(VmSpec::id)
                            .toList();
                    failovers(cluster, node).forEach((vm, outlook) -> {
                        boolean hasNoHost = outlook.obstacle()
                                .filter(found -> found.kind() == ObstacleKind.NO_HOST)
                                .isPresent();
                        boolean isPinned = vm.spec().traits().pin().isPresent()
                                && vm.spec().priority() != Priority.NO_AUTO_START;
                        assertThat(named.contains(vm.id())).as("%s", outlook).isEqualTo(hasNoHost || isPinned);
                        assertThat(outlook.finding() == Validation.Finding.OPTED_OUT)
                                .isNotEqualTo(vm.spec().failsOver());
                    });
                },
                ObstacleKind.NO_HOST,
                ObstacleKind.STALE_REGISTRATION,
                ObstacleKind.NOT_PROTECTED,
                ObstacleKind.NO_AUTO_START);
    }

    @Test
    void whenTheHostDiesItsSafeVmsRunAgainAndThoseThatOptedOutDoNot() {
        forAll(
                (cluster, node) -> {
                    Map<VmRecord, Validation.Outlook> outlooks = failovers(cluster, node);
                    ClusterView before = cluster.view();

                    cluster.host(node).powerOff();
                    cluster.ticks(20);

                    outlooks.forEach((vm, outlook) -> {
                        List<NodeId> running = cluster.hosts().values().stream()
                                .filter(host -> host.isExecuting(vm.id()))
                                .map(FakeHost::id)
                                .toList();
                        if (outlook.isPossible()) {
                            assertThat(running)
                                    .as("%s: %s", vm.id(), cluster.told())
                                    .hasSize(1)
                                    .noneMatch(host -> before.nodes()
                                            .get(host)
                                            .guest(vm.id())
                                            .isPresent());
                        } else if (outlook.finding() == Validation.Finding.OPTED_OUT) {
                            assertThat(running).as("%s", outlook).isEmpty();
                        }
                    });
                },
                ObstacleKind.NO_HOST,
                ObstacleKind.STALE_REGISTRATION,
                ObstacleKind.NOT_PROTECTED,
                ObstacleKind.NO_AUTO_START);
    }

    private Map<VmRecord, Validation.Outlook> failovers(ClusterModel cluster, NodeId node) {
        Validation validation = Validation.of(cluster.view());
        Map<VmRecord, Validation.Outlook> outlooks = new LinkedHashMap<>();
        cluster.view()
                .vms()
                .placedOn(node)
                .forEach(vm -> outlooks.put(vm, validation.failovers().get(vm.id())));
        outlooks.values().forEach(outlook -> note(outlook.obstacle()));
        return outlooks;
    }

    private void note(Optional<Obstacle> answer) {
        answer.ifPresentOrElse(this::note, () -> possible++);
    }

    private void note(Obstacle obstacle) {
        met.add(obstacle.kind());
        obstacle.parts().forEach(this::note);
    }

    /** Checks one host of each cluster. The answers must include the given obstacles, and often be yes. */
    private void forAll(BiConsumer<ClusterModel, NodeId> property, ObstacleKind... expected) {
        Long only = Long.getLong("seed");
        (only == null
                        ? LongStream.concat(LongStream.rangeClosed(1, CLUSTERS), LongStream.of(ONCE_FAILED))
                        : LongStream.of(only))
                .forEach(seed -> {
                    try {
                        property.accept(cluster(new SplittableRandom(seed)), new NodeId("hv1"));
                    } catch (AssertionError | RuntimeException e) {
                        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
                    }
                });
        if (only == null) {
            assertThat(met).contains(expected);
            assertThat(possible).isGreaterThan(CLUSTERS / 10);
        }
    }

    private static ClusterModel cluster(SplittableRandom random) {
        int count = 3 + random.nextInt(3);
        ClusterModel cluster = ClusterModel.of(count);
        for (int i = 1; i <= count; i++) {
            addHost(cluster, "hv" + i, random);
        }
        for (int i = count * (2 + random.nextInt(3)); i > 0; i--) {
            String host = "hv" + (1 + random.nextInt(count));
            String other = "hv" + (1 + random.nextInt(count));
            VmSpec vm = vm("vm" + i, host, "hv" + (1 + random.nextInt(count)), random);
            if (cluster.host(host).memoryHeld() + vm.memory()
                    <= cluster.host(host).memory()) {
                cluster.running(vm, host);
            }
            if (!other.equals(host) && random.nextInt(3) == 0) {
                cluster.host(other).guest(vm.id().value(), GuestState.OFF, 0);
            }
        }
        return with(cluster, rules(cluster, random)).ticks(2);
    }

    private static void addHost(ClusterModel cluster, String name, SplittableRandom random) {
        cluster.host(name, 12 + random.nextInt(12));
        cluster.host(name)
                .networks(random.nextInt(3) == 0 ? "lan" : "dmz")
                .offers(HostAbilities.UNKNOWN
                        .withComputer(name)
                        .withOffers(Map.of(AMD.kind(), Set.of(random.nextInt(3) == 0 ? "Intel" : "AMD")))
                        .withLocalFolder(Optional.of(new LocalFolder("/vms", random.nextLong(30) << 30))));
        if (random.nextInt(10) == 0) {
            cluster.put(cluster.node(name).withMode(NodeMode.PAUSED, DrainStatus.COMPLETED, Optional.empty(), "", ""));
        }
    }

    private static VmSpec vm(String name, String host, String other, SplittableRandom random) {
        VmTraits traits = VmTraits.UNKNOWN.withHost(host);
        VmSpec vm =
                Specs.of(name, 1 + random.nextInt(8)).withNetworks(List.of()).withTraits(traits);
        return switch (random.nextInt(18)) {
            case 0 -> Specs.fixed(vm.withTraits(traits.withNeeds(List.of(AMD))));
            case 1 -> Specs.onlyOn(vm, host, other);
            case 2 -> Specs.networks(vm, "dmz");
            case 3 -> vm.withProtectionLevel(ProtectionLevel.MOVED);
            case 4 -> vm.withTraits(traits.withNeeds(List.of(AMD)));
            case 5 ->
                vm.withTraits(traits.withMobilityLimits(List.of(MobilityLimit.LOCAL_FILES))
                        .withLocalBytes(10L << 30));
            case 6 -> vm.withPriority(Priority.NO_AUTO_START);
            case 7 -> vm.withPriority(Priority.HIGH);
            case 8 -> vm.withPriority(Priority.LOW);
            default -> vm;
        };
    }

    /** Returns rules that hold, so that the cluster is at rest. */
    private static AffinityRule[] rules(ClusterModel cluster, SplittableRandom random) {
        List<String> vms = cluster.vms().keySet().stream().map(VmId::value).toList();
        List<AffinityRule> rules = new ArrayList<>();
        for (int i = 1; i < vms.size(); i += 1 + random.nextInt(4)) {
            String[] pair = {vms.get(i - 1), vms.get(i)};
            rules.add(nodesOf(cluster, pair).size() == 1 ? together(pair) : apart(pair));
        }
        return rules.toArray(AffinityRule[]::new);
    }
}
