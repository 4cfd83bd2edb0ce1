package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.status.Validation;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.FailbackMode;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.settings.Racks;
import io.drover.model.settings.RuleScope;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rules about racks and sites, and rules that contradict each other. */
class RackRulesTest extends AffinityRulesFixture {

    private static ClusterModel racked() {
        ClusterModel cluster = ClusterModel.of(6);
        Racks racks = Racks.of(List.of(
                rack("r1", "north", "hv1", "hv2"),
                rack("r2", "north", "hv3", "hv4"),
                rack("r3", "south", "hv5", "hv6")));
        return with(cluster, PlacementPolicy.DEFAULTS.withRacks(racks));
    }

    private static AffinityRule by(RuleScope scope, AffinityRule rule) {
        return new AffinityRule(rule.name(), rule.kind(), rule.vms(), rule.enforced(), scope);
    }

    @Test
    void oneMoveSeparatesVmsByRackOrBySite() {
        ClusterModel cluster = racked().running("a", "hv1", 4).running("b", "hv2", 4);

        with(cluster, by(RuleScope.RACK, apart("a", "b"))).quiet();
        assertThat(nodesOf(cluster, "a", "b")).containsExactly("hv1", "hv3");

        with(cluster, by(RuleScope.SITE, apart("a", "b"))).quiet();
        assertThat(nodesOf(cluster, "a", "b")).containsExactly("hv1", "hv5");
        assertThat(cluster.movesBegun()).isEqualTo(2);
    }

    @Test
    void vmWaitsRatherThanShareASiteAndAWishGivesWay() {
        ClusterModel cluster = racked().running("a", "hv1", 4).running("b", "hv5", 4);
        with(cluster, by(RuleScope.SITE, apart("a", "b")));
        cluster.end(cluster.begin(Requests.drain("hv6")));

        assertThat(cluster.end(cluster.begin(Requests.drain("hv5"))).message()).contains("is in the site of a");

        with(cluster, by(RuleScope.RACK, rule(AffinityRule.Kind.SEPARATE, false, "a", "b")));
        cluster.end(cluster.begin(Requests.drain("hv5")));
        assertThat(cluster.nodeOf("b")).isEqualTo("hv3");
    }

    @Test
    void vmsThatMustShareARackComeTogetherAndStaySoInADrain() {
        ClusterModel cluster =
                racked().running("a", "hv3", 4).running("b", "hv4", 30).running("c", "hv5", 4);
        with(cluster, by(RuleScope.RACK, together("a", "b", "c"))).quiet();
        assertThat(cluster.movesBegun()).isOne();

        cluster.end(cluster.begin(Requests.drain("hv3")));

        assertThat(nodesOf(cluster.quiet(), "a", "b", "c")).containsExactly("hv4");
    }

    @Test
    void theVmThatPrefersOtherHostsIsTheOneThatMoves() {
        for (String fond : List.of("a", "b")) {
            ClusterModel cluster = ClusterModel.of(5).running("c", "hv2", 4).failback(FailbackMode.IMMEDIATE);
            Stream.of("a", "b")
                    .forEach(vm -> cluster.running(
                            vm.equals(fond) ? Specs.prefers(Specs.of(vm, 4), "hv5", "hv4") : Specs.of(vm, 4), "hv1"));

            with(cluster, apart("a", "b", "c")).quiet();

            assertThat(cluster.nodeOf(fond)).isEqualTo("hv5");
            assertThat(cluster.movesBegun()).isOne();
        }
    }

    @Test
    void contradictionsAreRefusedNamingBoth() {
        ClusterModel cluster = with(racked(), together("a", "b"), by(RuleScope.RACK, together("b", "c")));

        assertThat(cluster.refused(add(apart("a", "b"))).why())
                .isEqualTo("rule 'SEPARATE-a-b' keeps a and b apart, and rule 'TOGETHER-a-b' keeps them together");
        assertThat(cluster.refused(add(by(RuleScope.SITE, apart("a", "c")))).why())
                .contains("SEPARATE-a-c", "TOGETHER-a-b");
        assertThat(cluster.ask(add(apart("a", "c")))).isInstanceOf(Verdict.Accepted.class);

        cluster.running(Specs.onlyOn(Specs.of("x", 1), "hv1"), "hv1")
                .running(Specs.onlyOn(Specs.of("y", 1), "hv2"), "hv2");
        assertThat(cluster.refused(add(together("x", "y"))).why()).contains("TOGETHER-x-y", "possibleOwners");
        assertThat(cluster.ask(add(by(RuleScope.RACK, together("x", "y"))))).isInstanceOf(Verdict.Accepted.class);
    }

    @Test
    void storedContradictionsBlockNoOtherRuleAndCanBeRestored() {
        ClusterModel cluster = with(racked(), together("a", "b"), apart("a", "b"));
        assertThat(cluster.ask(add(apart("c", "d")))).isInstanceOf(Verdict.Accepted.class);

        cluster.ask(new Request.SuspendFailover(Requests.ADMIN, Optional.empty()));
        assertThat(cluster.ask(add(together("c", "d")))).isInstanceOf(Verdict.Accepted.class);
    }

    @Test
    void nodeLeavesItsFormerRackUnderAnySpelling() {
        ClusterModel cluster = racked();
        cluster.ask(new Request.Configure(
                Requests.ADMIN,
                settings -> settings.withPlacement(settings.placement()
                        .withRacks(settings.placement().racks().with(rack("a", "", "HV1", "hv5", "hv6")))),
                "rack a"));

        assertThat(cluster.settings().placement().racks().list())
                .extracting(rack -> rack.name() + rack.nodes())
                .containsExactly("a[hv1, hv5, hv6]", "r1[hv2]", "r2[hv3, hv4]");
    }

    @ParameterizedTest
    @EnumSource(AffinityRule.Kind.class)
    void noFailoverIsPromisedWhileAnotherVmOfARackRuleWaitsToStart(AffinityRule.Kind kind) {
        ClusterModel cluster =
                racked().running("a", "hv1", 4).waiting(Specs.of("b", 100)).ticks(2);
        assertThat(failover(cluster, "a").isPossible()).isTrue();

        with(cluster, by(RuleScope.RACK, rule(kind, true, "a", "b")));

        assertThat(failover(cluster, "a").obstacle()).map(Obstacle::kind).contains(ObstacleKind.PARTNER_WAITS);
    }

    private static Validation.Outlook failover(ClusterModel cluster, String vm) {
        return Validation.failoverOf(cluster.vm(vm), cluster.view()).orElseThrow();
    }

    @Test
    void noVmMovesAsideForARepairThatWouldBreakARackRule() {
        ClusterModel cluster = racked().running(Specs.onlyOn(Specs.of("a", 4), "hv1", "hv3"), "hv1")
                .running(Specs.fixed(Specs.of("b", 4)), "hv1")
                .running(Specs.fixed(Specs.of("c", 4)), "hv1")
                .running("bystander", "hv3", 4);

        // Moving a to hv3 would repair two rules and break one, so the search finds it but the checker vetoes it.
        with(
                cluster,
                apart("a", "b"),
                apart("a", "c"),
                apart("a", "bystander"),
                by(RuleScope.RACK, together("a", "b")));
        assertThat(cluster.quiet().movesBegun()).isZero();

        with(cluster, apart("a", "b"), apart("a", "c"), apart("a", "bystander"));
        assertThat(cluster.quiet().nodeOf("a")).isEqualTo("hv3");
    }
}
