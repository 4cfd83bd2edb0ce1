package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.OTHER;
import static io.drover.engine.agent.NodeWorld.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmRecordBuilder;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A VM is taken out of the cluster and put in again, and the node that runs it learns of both at once. */
class RecordMadeAnewTest {
    private static final VmId VM = NodeWorld.vm(1);

    private final NodeWorld world = new NodeWorld();

    /** As a coordinator puts it in again: revisions and versions begin anew, generations do not. */
    private VmRecord again() {
        return VmRecordBuilder.builder(world.added(VM)).generation(1_000).build();
    }

    private void isPutInAgainUnseen(VmRecord next) {
        world.runsHere(VM);
        world.isStoreAway = true;
        world.store.remove(VM);
        world.change(next);
        world.settle();
        world.isStoreAway = false;
        world.pass(Duration.ofSeconds(30));
    }

    @Test
    void itsNewRecordIsActedUpon() {
        isPutInAgainUnseen(again().assignedTo(SELF));

        assertThat(world.store.get(VM).record().phase()).isEqualTo(new Phase.Placed(SELF, world.incarnation()));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void itsCopyHereIsTurnedOffOnceAnotherNodeHasIt() {
        isPutInAgainUnseen(again().assignedTo(OTHER).claimedBy(OTHER, 1));

        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }
}
