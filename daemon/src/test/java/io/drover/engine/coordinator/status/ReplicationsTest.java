package io.drover.engine.coordinator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.codec.TraitsCodec;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.ReplicationAssessment;
import io.drover.engine.coordinator.view.ReplicationChecks;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.problem.Fault;
import io.drover.model.report.HostAbilities;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.Need;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.ReplicaRecord;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationHealth;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ReplicationsTest {
    private static final Need KEY = new Need(Need.Kind.GUARDIAN, List.of("key"));
    private static final Replication PRIMARY = new Replication(
            ReplicationRole.PRIMARY,
            ReplicationState.REPLICATING,
            "hv2.example",
            Duration.ofMinutes(5),
            Optional.of(Duration.ofMinutes(1)),
            List.of(),
            List.of(100L),
            List.of(),
            true,
            StartAction.START,
            false,
            false,
            false,
            false,
            Optional.empty(),
            Optional.empty(),
            ReplicationHealth.OK,
            0,
            0);
    private static final Replication STANDBY =
            PRIMARY.withRole(ReplicationRole.STANDBY).withPeer("hv1.example");
    private static final Optional<Duration> OLD = Optional.of(Duration.ofHours(2));
    private static final VmSpec VM = Specs.of("db", 4)
            .knownAs("guid", "D:\\db.vmcx")
            .withProtectionLevel(ProtectionLevel.WATCHED)
            .withTraits(new VmTraits("hv1", 0, List.of(MobilityLimit.LOCAL_FILES), List.of(KEY), 0));

    private final ClusterModel cluster =
            ClusterModel.of(3).host("hv3", 2).running(VM, "hv1").ticks(2);

    private void reports(String host, Replication copy) {
        HostAbilities sent = HostAbilities.UNKNOWN
                .withComputer(host)
                .withOffers(Map.of(KEY.kind(), Set.of(host.equals("hv3") ? "other" : "key")))
                .withReplications(Map.of("GUID", copy));
        cluster.host(host).offers(TraitsCodec.fromProto(TraitsCodec.toProto(sent)));
        cluster.ticks(1);
    }

    private ReplicationAssessment assessment() {
        return new Replications(cluster.view()).of(cluster.vm("db")).orElseThrow();
    }

    private List<String> findings() {
        return assessment().findings().stream().map(each -> each.kind().label()).toList();
    }

    private List<String> problems() {
        return Diagnosis.of(cluster.view(), Validation.NONE, vm -> Optional.empty()).problems().stream()
                .map(Fault::key)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"30, 300", "300, 900", "900, 2700"})
    void aCopyIsOverdueAfterThreeIntervalsButNotBeforeFiveMinutes(long interval, long limit) {
        Replication copy = PRIMARY.withInterval(Duration.ofSeconds(interval));
        reports("hv2", STANDBY);
        reports("hv1", copy.withAge(Optional.of(Duration.ofSeconds(limit))));
        assertThat(assessment().health()).isEqualTo(ReplicationHealth.OK);
        assertThat(problems()).isEmpty();

        reports("hv1", copy.withAge(Optional.of(Duration.ofSeconds(limit + 1))));
        assertThat(problems()).containsExactly("replication_failing/db");
    }

    @Test
    void theCopyOfAVmThatIsOffIsNotOverdue() {
        NodeView host = cluster.view().node(new NodeId("hv1")).orElseThrow();
        assertThat(new ReplicationChecks(VM, false)
                        .of(new ReplicationChecks.Side(host, PRIMARY.withAge(OLD)), Optional.empty()))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"REPLICATING", "IN_TRANSITION", "UNKNOWN"})
    void aStateThatSendsNoChangesIsAProblemAtOnce(ReplicationState state) {
        reports("hv1", PRIMARY.withState(state));
        assertThat(problems()).containsExactly("replication_failing/db");
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"REPLICATING", "IN_TRANSITION", "UNKNOWN", "RESYNCHRONIZING"})
    void aReplicaThatCannotFailOverIsAProblemAlthoughItsPrimaryReplicates(ReplicationState state) {
        reports("hv1", PRIMARY);
        reports("hv2", STANDBY.withState(state));
        assertThat(assessment().health()).isEqualTo(ReplicationHealth.FAILING);
        assertThat(problems()).containsExactly("replication_failing/db");
    }

    @Test
    void aTestFailoverThatSomebodyHasLeftIsAProblem() {
        reports("hv1", PRIMARY);
        reports("hv2", STANDBY.withHasTestCopy(true));
        assertThat(problems()).containsExactly("vm_unsafe/db");
    }

    @ParameterizedTest
    @CsvSource({"false, BEATING, 1", "false, UNKNOWN, 0", "true, BEATING, 0"})
    void aFailedTestIsAProblemUnlessTheGuestCouldNeverPassOne(boolean hasPassed, Vitals vitals, int problems) {
        reports("hv2", STANDBY);
        cluster.host("hv1").vitals("db", vitals);
        reports("hv1", PRIMARY);
        VmRecord db = cluster.vm("db");
        cluster.put(db.withReplica(db.replica()
                .withLastTest(
                        Optional.of(new ReplicaRecord.TestResult(new OperationId("op-1"), cluster.now(), hasPassed)))));

        assertThat(problems()).hasSize(problems).allMatch("vm_unsafe/db"::equals);
    }

    @Test
    void anUnknownStateOrAgeIsNeverHealthy() {
        for (Replication copy : List.of(PRIMARY.outdated(), PRIMARY.withAge(Optional.empty()))) {
            reports("hv1", copy);
            assertThat(findings()).containsExactly("unreadable");
            assertThat(problems()).containsExactly("replication_unknown/db");
        }
    }

    @Test
    void theReplicaGivesTheAgeWhenThePrimaryIsSilent() {
        reports("hv1", PRIMARY);
        cluster.host("hv1").powerOff();
        cluster.ticks(30);
        assertThat(assessment().facts()).isEqualTo(PRIMARY.outdated());

        reports("hv2", STANDBY.withAge(OLD));
        assertThat(assessment().health()).isEqualTo(ReplicationHealth.UNKNOWN);
        assertThat(assessment().facts()).returns(OLD, Replication::age).returns("hv2", Replication::peer);
    }

    @Test
    void aReplicaThatItsPrimaryHasForgottenBecomesOverdue() {
        assertThat(new Replications(cluster.view()).of(cluster.vm("db"))).isEmpty();
        reports("hv2", STANDBY);
        assertThat(findings()).containsExactly("unreported");
        assertThat(problems()).isEmpty();

        reports("hv2", STANDBY.withAge(OLD));
        assertThat(problems()).containsExactly("replication_failing/db");
    }

    @Test
    void noResynchronizationIsAdvisedOverAPromotedReplica() {
        reports("hv1", PRIMARY.withState(ReplicationState.RESYNC_REQUIRED));
        reports("hv2", STANDBY.withRole(ReplicationRole.PROMOTED));
        assertThat(findings()).containsExactly("not_reversed");
    }

    @Test
    void whatWouldHinderAFailoverToTheReplicaIsAdvice() {
        reports(
                "hv1",
                PRIMARY.withExcludedDisks(List.of("swap.vhdx"))
                        .withIsReplicaServer(false)
                        .withSwitches(List.of("LAN")));
        reports("hv3", STANDBY.withDiskSizes(List.of(50L)));

        assertThat(findings())
                .containsExactly(
                        "disk_excluded", "not_reversible", "disk_sizes_differ", "no_switch", "no_memory", "unmet_need");
        assertThat(problems()).isEmpty();
        assertThat(RemedyText.of(Advice.of(cluster.view()))).anyMatch(advice -> advice.contains("swap.vhdx"));
    }

    @Test
    void aReplicaIsComparedWithItsPrimaryAndNeedsRoomForItsOwnSize() {
        Replication small = STANDBY.withStartupMemory(512L << 20).withProcessors(2);
        reports("hv1", PRIMARY.withStartupMemory(4L << 30).withProcessors(2));
        reports("hv3", small);
        assertThat(findings()).containsExactly("settings_differ", "unmet_need");
        assertThat(assessment().findings().getFirst().text())
                .isEqualTo(
                        "the replica on hv3 would start with 512MiB of memory and 2 processors, and the primary has 4GiB of memory and 2 processors");

        reports("hv3", small.withStartupMemory(4L << 30));
        assertThat(findings()).containsExactly("no_memory", "unmet_need");

        reports("hv3", small.withStartupMemory(4L << 30).withProcessors(1));
        assertThat(findings()).startsWith("settings_differ");
    }

    @Test
    void aReplicaWithAServiceIsJudgedOnlyByItsStateAndItsAge() {
        Replication toAzure = PRIMARY.withPeer("Microsoft Azure").withIsReplicaServer(false);
        reports("hv1", toAzure);
        assertThat(findings()).isEmpty();

        reports("hv1", toAzure.withAge(OLD));
        assertThat(findings()).containsExactly("overdue");
    }
}
