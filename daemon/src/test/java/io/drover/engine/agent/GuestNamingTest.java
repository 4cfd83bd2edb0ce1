package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.OTHER;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names under which a node reports its host's guests. */
class GuestNamingTest {
    private static final VmId VM = NodeWorld.vm(1);
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    private final NodeWorld world = new NodeWorld();
    private final VmRecord elsewhere = VmRecord.added(
                    world.added(VM).spec().knownAs("A", "a.vmcx"), DesiredState.RUNNING)
            .assignedTo(OTHER)
            .claimedBy(OTHER, 1);

    @BeforeEach
    void followOthers() {
        world.hasRegistrations = true;
        world.settings = world.settings.upToDate();
    }

    private static GuestStatus guest(String name, String identifier) {
        return new GuestStatus(new VmId(name), GuestState.RUNNING, 1, false, "", identifier, "a.vmcx", false);
    }

    private List<String> reported() {
        return world.core.facts().guests().stream()
                .map(guest -> guest.vm() + " " + guest.hypervisorId())
                .toList();
    }

    private void isNamed(VmId vm, String identifier) {
        world.give(new NodeEvent.Named(Map.of(vm, identifier)));
        world.pass(A_WHILE);
    }

    @Test
    void twoGuestsOfOneNameKeepTheirNamesUntilTheSecondIsAdded() {
        world.namesakes.addAll(List.of(guest("vm1", "A"), guest("vm1", "B")));
        world.started();
        Collections.reverse(world.namesakes);
        world.pass(A_WHILE);
        assertThat(reported()).containsExactly("vm1 A", "vm1-b B");

        isNamed(VM, "B");
        assertThat(reported()).containsExactly("vm1 B", "vm1-a A");
    }

    @Test
    void theNamesakeOfAClusteredVmHasItsOwnNameWhileThatIsClustered() {
        world.namesakes.add(guest("vm1", "B"));
        world.change(elsewhere);
        world.started().pass(A_WHILE);
        assertThat(reported()).containsExactly("vm1-b B");
        assertThat(world.core.facts().isListed(new VmId("vm1-b"))).isFalse();

        world.removed(VM);
        world.pass(A_WHILE);
        assertThat(reported()).containsExactly("vm1 B");
    }

    @Test
    void aRenamedVmThatSomebodyBringsIsAStray() {
        world.change(elsewhere);
        world.started();
        world.namesakes.add(guest("renamed", "A").withState(GuestState.SAVED));
        world.pass(A_WHILE);

        isNamed(VM, "A");

        assertThat(reported()).containsExactly("vm1 A");
        assertThat(world.core.facts().strays()).containsOnlyKeys(VM);
    }

    @Test
    void memoryThatLayHereUnderAnotherNameHasNotComeWithTheVm() {
        world.change(elsewhere.stopped(OTHER).withOutsideAct(OutsideAct.Kind.TAKEN_AWAY, OTHER));
        world.namesakes.add(guest("renamed", "A").withState(GuestState.SAVED));
        world.started();

        isNamed(VM, "A");

        assertThat(reported()).containsExactly("vm1 A");
        assertThat(world.core.facts().strays()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"b.vmcx, false", "a.vmcx, true"})
    void aRestoredCopyOrAReplicaIsSeenAndIsNotTheVm(String definition, boolean isReplica) {
        world.namesakes.add(guest("renamed", "A")
                .withDefinition(definition)
                .withReplicationRole(isReplica ? ReplicationRole.STANDBY : ReplicationRole.NONE));
        world.change(elsewhere);
        world.started();

        isNamed(VM, "A");

        assertThat(reported()).containsExactly("vm1-a A");
        assertThat(world.core.facts().strays()).isEmpty();
        assertThat(world.core.facts().abilities().copies()).containsExactly(VM);
    }

    @Test
    void aLateAnswerTakesNoGuestFromItsRecord() {
        world.change(elsewhere);
        world.namesakes.add(guest("vm1", "A"));
        world.started();

        isNamed(NodeWorld.vm(2), "A");

        assertThat(reported()).containsExactly("vm1 A");
    }
}
