package io.drover.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.Grade;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.GuestReport;
import io.drover.model.report.GuestReportBuilder;
import io.drover.model.report.GuestWait;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.MoveFacts;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MoveCondition;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Need;
import io.drover.model.vm.ProcessorVector;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Judges one of Drover's own VMs on Hyper-V. Generated estates cover roles and unclustered VMs. */
class MoveRuleTest {

    private static final long GIB = 1L << 30;
    private static final List<ProcessorVector> NEW = List.of(new ProcessorVector(2, 2, 0xFFF));
    private static final List<ProcessorVector> OLD = List.of(new ProcessorVector(2, 2, 0xFF));
    private static final MoveFacts.Migration ON =
            new MoveFacts.Migration(true, MoveFacts.Login.KERBEROS, true, Set.of("10.0.1.0/24"));
    private static final MoveFacts SOUND =
            new MoveFacts("10.0.20348", NEW, Optional.of(Set.of()), Optional.of(ON), Map.of());

    private final VmSpec vm = VmSpec.of(new VmId("web"), GIB)
            .knownAs("guid", "\\\\fs\\vms\\web.vmcx")
            .withNetworks(List.of("LAN"))
            .withTraits(new VmTraits("HV1", 0, List.of(), List.of(new Need(Need.Kind.VERSION, List.of("9.0"))), 0));

    private List<ProcessorVector> ofGuest = NEW;
    private List<String> images = List.of();
    private GuestWait awaited = GuestWait.NONE;

    private static Host host(String name, long freeGib, MoveFacts facts) {
        return HostBuilder.builder(Host.unread(name))
                .memoryTotal(64 * GIB)
                .memoryFree(freeGib * GIB)
                .networks(List.of("LAN"))
                .cpusPerVm(16)
                .abilities(HostAbilities.UNKNOWN
                        .withComputer(name)
                        .withOffers(Map.of(Need.Kind.VERSION, Set.of("9.0")))
                        .withMoveFacts(facts))
                .build();
    }

    private MoveQuestion question(MoveKind kind) {
        GuestReport guest = GuestReportBuilder.builder(
                        new GuestReport(vm.id(), GuestState.RUNNING, GIB, "", Optional.empty()))
                .identifier("guid")
                .awaited(awaited)
                .build();
        MoveFacts.Vm facts = new MoveFacts.Vm(1, vm.networks(), vm.traits(), List.of(), images, 0, ofGuest);
        Host source = host("HV1", 8, SOUND.withVms(Map.of("guid", facts)));
        return new MoveQuestion(
                vm,
                kind,
                MoveQuestion.Standalone.DROVER,
                Optional.of(MoveQuestion.Source.of(source.id(), source.abilities(), Optional.of(guest))));
    }

    private MoveVerdict judge(MoveKind kind, MoveFacts target) {
        return MoveRule.judge(question(kind), host("HV2", 8, target));
    }

    @Test
    void soundHostsEarnAYesForEachKindOfMove() {
        assertThat(MoveKind.values())
                .allSatisfy(kind -> assertThat(judge(kind, SOUND).grade()).isEqualTo(Grade.YES));
    }

    @Test
    void eachMissingReadingWithholdsTheYesAndRefusesNothing() {
        Map<MoveFacts, MoveCondition> unread = Map.of(
                SOUND.withProcessor(List.of()), MoveCondition.PROCESSOR_FEATURES,
                SOUND.withSwitchesWithoutLink(Optional.empty()), MoveCondition.SWITCH,
                SOUND.withMigration(Optional.empty()), MoveCondition.MIGRATION_ENABLED);

        unread.forEach((facts, condition) -> {
            assertThat(judge(MoveKind.LIVE, facts).grade()).isEqualTo(Grade.NOT_CHECKED);
            assertThat(judge(MoveKind.LIVE, facts).causes()).containsKey(condition);
            assertThat(MoveRule.refusal(question(MoveKind.LIVE), host("HV2", 8, facts)))
                    .isEmpty();
        });
    }

    @Test
    void anOlderProcessorBarsWhatKeepsTheMemoryButNoFailover() {
        MoveFacts older = SOUND.withProcessor(OLD);

        assertThat(judge(MoveKind.LIVE, older).worst().why())
                .isEqualTo("hv2 lacks processor features with which the VM has started");
        assertThat(judge(MoveKind.QUICK, older).causes()).containsOnlyKeys(MoveCondition.PROCESSOR_FEATURES);
        assertThat(judge(MoveKind.RESTART, older).grade()).isEqualTo(Grade.YES);

        ofGuest = OLD;
        assertThat(judge(MoveKind.LIVE, older).grade()).isEqualTo(Grade.YES);
    }

    @Test
    void hostsThatAreAlikeEarnNoYesWithoutTheGuestsOwnFeatures() {
        ofGuest = List.of();

        assertThat(judge(MoveKind.LIVE, SOUND).grade()).isEqualTo(Grade.NOT_CHECKED);
    }

    @Test
    void featuresThatTheGuestsOwnHostSeemsToLackAreNoYesAndNoRefusal() {
        ofGuest = List.of(new ProcessorVector(99, 0, 1));

        assertThat(judge(MoveKind.LIVE, SOUND).grade()).isEqualTo(Grade.NO);
        assertThat(MoveRule.refusal(question(MoveKind.LIVE), host("HV2", 8, SOUND)))
                .isEmpty();
    }

    @Test
    void aLocalImageBarsOnlyTheLiveMigration() {
        images = List.of("D:\\setup.iso");

        assertThat(judge(MoveKind.LIVE, SOUND).causes()).containsOnlyKeys(MoveCondition.LOCAL_IMAGE);
        assertThat(judge(MoveKind.RESTART, SOUND).grade()).isEqualTo(Grade.YES);
    }

    @Test
    void aBackupAndNetworksThatMayBeRoutedAreNoYesAndNoRefusal() {
        awaited = GuestWait.onHost("a backup");
        MoveFacts apart = SOUND.withMigration(
                Optional.of(new MoveFacts.Migration(true, MoveFacts.Login.KERBEROS, true, Set.of("10.0.2.0/24"))));

        assertThat(judge(MoveKind.LIVE, apart).causes())
                .containsOnlyKeys(MoveCondition.MIGRATION_PATH, MoveCondition.BACKUP);
        assertThat(MoveRule.refusal(question(MoveKind.LIVE), host("HV2", 8, apart)))
                .isEmpty();
    }

    @Test
    void aFailoverTriesAHostThatIsNotCheckedAndThenOneWithoutALinkLast() {
        Host checked = host("HV2", 2, SOUND);
        Host unchecked = host("HV3", 20, MoveFacts.UNREAD);
        Host cutOff = host("HV4", 40, SOUND.withSwitchesWithoutLink(Optional.of(Set.of("LAN"))));

        assertThat(choice(checked, unchecked, cutOff)).isEqualTo(checked.id());
        assertThat(choice(unchecked, cutOff)).isEqualTo(unchecked.id());
        assertThat(choice(cutOff)).isEqualTo(cutOff.id());
    }

    /** The joint planner has a shortcut of its own, which must agree. */
    private NodeId choice(Host... hosts) {
        NodeId chosen = ((Choice.Chosen) Placement.choose(vm, List.of(hosts), Set.of(), Optional.empty())).target();
        Demand demand = new Demand(PlacementGroup.of(vm), Set.of(), Set.of());
        assertThat(new Layout(List.of(hosts), Affinity.NONE).emptiest(demand).map(Host::id))
                .contains(chosen);
        return chosen;
    }
}
