package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestException;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.DrainNodeResponse;
import io.drover.proto.v1.Plan;
import io.drover.proto.v1.PlannedMove;
import io.drover.proto.v1.RequestContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ConfirmedPreviewsTest {
    private List<PlannedMove> moves = List.of(move("web", "hv2"), move("sql", "hv3"));
    private int drains;
    private boolean hasBegun;

    private static PlannedMove move(String vm, String target) {
        return PlannedMove.newBuilder()
                .setVm(vm)
                .setSource("hv1")
                .setTarget(target)
                .build();
    }

    private DrainNodeResponse drain(RequestContext.Builder context) {
        DrainNodeRequest request =
                DrainNodeRequest.newBuilder().setNode("hv1").setContext(context).build();
        return ConfirmedPreviews.<DrainNodeRequest, DrainNodeResponse>check(
                        request, _ -> CompletableFuture.completedStage(hasBegun), asked -> {
                            drains += asked.getContext().getDryRun() ? 0 : 1;
                            return CompletableFuture.completedStage(DrainNodeResponse.newBuilder()
                                    .setPlan(Plan.newBuilder().addAllMoves(moves))
                                    .build());
                        })
                .toCompletableFuture()
                .join();
    }

    private RequestContext.Builder confirmation() {
        return RequestContext.newBuilder()
                .setConfirmedPreview(
                        drain(RequestContext.newBuilder().setDryRun(true)).getPreview());
    }

    @Test
    void aPreviewHoldsIfTwoVmsOnlySwapTheirHosts() {
        RequestContext.Builder confirmed = confirmation();
        moves = List.of(move("web", "hv3"), move("sql", "hv2"));

        drain(confirmed);

        assertThat(drains).isOne();
    }

    @Test
    void nothingIsDoneIfAnotherVmWouldMoveToo() {
        RequestContext.Builder confirmed = confirmation();
        moves = List.of(move("web", "hv2"), move("sql", "hv3"), move("new", "hv2"));

        assertThatThrownBy(() -> drain(confirmed))
                .cause()
                .isInstanceOfSatisfying(
                        RequestException.class,
                        refusal -> assertThat(refusal.problem().code()).isEqualTo(RefusalCode.PREVIEW_OUTDATED));
        assertThat(drains).isZero();
    }

    @Test
    void aRetryIsCheckedUnlessItsFirstTryHasBegunTheChange() {
        RequestContext.Builder retry = confirmation().setRetryAfter(Times.toProto(Duration.ofSeconds(5)));
        moves = List.of(move("sql", "hv3"));

        assertThatThrownBy(() -> drain(retry)).hasCauseInstanceOf(RequestException.class);
        assertThat(drains).isZero();

        hasBegun = true;
        drain(retry);
        assertThat(drains).isOne();
    }
}
