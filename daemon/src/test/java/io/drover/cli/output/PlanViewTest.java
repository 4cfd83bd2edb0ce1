package io.drover.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.Plan;
import io.drover.proto.v1.PlannedMove;
import org.junit.jupiter.api.Test;

class PlanViewTest {
    @Test
    void theLocalFilesOfAllMovesAreAddedUp() {
        PlannedMove shared = PlannedMove.newBuilder().setVm("web").build();
        PlannedMove local = shared.toBuilder().setCopiedBytes(32L << 30).build();
        Plan.Builder plan = Plan.newBuilder().addMoves(shared);

        assertThat(PlanView.lines("drain", plan.build(), false)).noneMatch(line -> line.contains("copies"));
        assertThat(PlanView.lines("drain", plan.addMoves(local).addMoves(local).build(), false))
                .contains("copies up to 64 GiB of local files");
    }
}
