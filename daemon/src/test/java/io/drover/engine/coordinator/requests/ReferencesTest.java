package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.settings.AffinityRule;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmSpec;
import io.drover.platform.messages.RemedyText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Names in requests, as people type them. */
class ReferencesTest {
    private static final String SQL = "SQL Server 01";

    private final ClusterModel cluster = ClusterModel.of(3)
            .running("vm1", "hv2", 4)
            .ticks(2)
            .running(SQL, "hv1", 4)
            .ticks(2);

    private static Request add(String vm) {
        return Requests.add(Specs.of(vm, 4), DesiredState.RUNNING);
    }

    private static Request rule(String... vms) {
        AffinityRule rule = new AffinityRule(
                "r", AffinityRule.Kind.SEPARATE, Stream.of(vms).map(VmId::new).toList(), false);
        return new Request.Configure(Requests.ADMIN, settings -> settings.withRules(List.of(rule)), "rule r");
    }

    @Test
    void vmAndTargetAreFoundInAnySpelling() {
        cluster.end(cluster.begin(Requests.migrateTo("sql server 01", "HV3.example.com")));

        assertThat(cluster.nodeOf(SQL)).isEqualTo("hv3");
    }

    @Test
    void namesInListsAreResolvedToo() {
        Request typed = new Request.DismissMissedUpdates(
                Requests.ADMIN, List.of(new NodeId("HV1"), new NodeId("hv2.example.com")));

        assertThat(References.resolve(cluster.view(), typed))
                .isEqualTo(new Request.DismissMissedUpdates(
                        Requests.ADMIN, List.of(new NodeId("hv1"), new NodeId("hv2"))));
    }

    @Test
    void aRollingUpdateTakesHostsInAnySpelling() {
        Request typed = new Request.StartRollingUpdate(
                Requests.DRY_RUN,
                List.of(new NodeId("HV1.example.com")),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                Optional.empty());

        assertThat(((Request.StartRollingUpdate) References.resolve(cluster.view(), typed)).nodes())
                .containsExactly(new NodeId("hv1"));
    }

    @Test
    void ownersAreStoredAsTheClusterSpellsThem() {
        cluster.ask(Requests.set("VM1", "PossibleOwners", "HV2, hv3.example.com, hv2"));
        cluster.ask(Requests.add(
                Specs.of("vm2", 4).withOwners(List.of(), List.of(new NodeId("HV3"))), DesiredState.RUNNING));

        assertThat(cluster.vm("vm1").spec().possibleOwners()).hasToString("[hv2, hv3]");
        assertThat(cluster.nodeOf("vm2")).isEqualTo("hv3");
    }

    @Test
    void ownerThatHasNotJoinedIsTakenWithAWarning() {
        cluster.ask(Requests.set("vm1", "possibleOwners", "vh2"));

        assertThat(cluster.reasons())
                .filteredOn(reason -> reason.severity() == Severity.WARNING)
                .extracting(Reason::text)
                .containsExactly(
                        "names the owner 'vh2', which is not in the cluster, did you mean 'hv2'?",
                        "cannot start or fail over until one of its possible owners joins");
    }

    @Test
    void addedVmIsWarnedOfItsUnknownOwnerToo() {
        cluster.ask(Requests.add(Specs.prefers(Specs.of("new", 4), "vh2"), DesiredState.OFF));

        assertThat(cluster.told())
                .contains("new names the owner 'vh2', which is not in the cluster, did you mean 'hv2'?");
    }

    @Test
    void aNameThatOnlyLooksLikeAnAliasIsFree() {
        VmSpec spec = Specs.of("web-0123456789abcdef", 4);

        assertThat(cluster.ask(Requests.add(spec, DesiredState.OFF))).isInstanceOf(Verdict.Accepted.class);
    }

    @Test
    void aHostOfAnotherDomainIsNotTakenForTheNodeToFence() {
        assertThat(References.resolve(cluster.view(), Requests.fence("HV1"))).isEqualTo(Requests.fence("hv1"));
        for (Request request : List.of(Requests.fence("hv1.other.example"), Requests.confirmDead("hv1.old", true))) {
            assertThat(References.resolve(cluster.view(), request)).isEqualTo(request);
        }
    }

    @Test
    void refusalsSuggestTheNearestName() {
        assertThat(cluster.refused(Requests.stop("SQL Sever 01")).why()).endsWith("did you mean 'SQL Server 01'?");
        assertThat(cluster.refused(Requests.drain("vh3")).why()).endsWith("did you mean 'hv3'?");
    }

    @Test
    void rulesAreResolvedAndChecked() {
        cluster.ask(rule("sql server 01", "VM1", "mv1"));

        assertThat(cluster.settings().rules().get(0).vms()).hasToString("[SQL Server 01, vm1, mv1]");
        assertThat(cluster.told()).anyMatch(text -> text.endsWith("is not in the cluster, did you mean 'vm1'?"));
    }

    @Test
    void runningGuestIsAdoptedUnderItsOwnSpelling() {
        cluster.host("hv3").guest("Büro-PC", GuestState.RUNNING, 4);
        cluster.hear();

        cluster.ask(add("büro-pc"));

        assertThat(cluster.nodeOf("Büro-PC")).isEqualTo("hv3");
    }

    @Test
    void onlyPlainNamesMayDifferInCaseAlone() {
        assertThat(RemedyText.of(cluster.refused(add("sql server 01")).remedies()))
                .containsExactly("drover vm show \"SQL Server 01\"");
        assertThat(cluster.refused(add(new VmId(SQL).plain().value())).why()).endsWith("has a VM of that name");

        cluster.ask(add("VM1"));

        assertThat(cluster.vms().keySet()).contains(new VmId("vm1"), new VmId("VM1"));
    }

    @Test
    void guestThatIsReportedByItsAliasIsNotStartedElsewhere() {
        cluster.host("hv3").guest(new VmId("Büro-PC").plain().value(), GuestState.RUNNING, 4);
        cluster.hear();

        assertThat(cluster.refused(add("Büro-PC")).why()).contains("may run it under the name");
    }

    @Test
    void everyChangeOfAVmTellsItsReason() {
        for (Request request : List.of(
                Requests.set("vm1", "priority", "High"),
                Requests.migrate("vm1"),
                Requests.stop("vm1"),
                Requests.start("vm1"),
                Requests.remove("vm1"),
                add("vm2"))) {
            int before = cluster.reasons().size();
            cluster.ask(request);

            assertThat(cluster.reasons().get(before).text()).as("%s", request).endsWith(": maintenance");
            cluster.ticks(20);
        }
    }
}
