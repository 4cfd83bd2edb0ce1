package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.RemoveVmRequest;
import io.drover.proto.v1.RemoveVmResponse;
import io.drover.proto.v1.RequestContext;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class FirstAnswersTest {
    private final RequestException gone =
            new RequestException(RequestError.of(ErrorKind.USAGE, "VM 'web' is not removed", "there is none")
                    .coded(RefusalCode.NO_SUCH_VM));

    /** Its coordinator was elected a minute ago. */
    private final ClusterModel cluster = ClusterModel.of(1).newCoordinator().skip(Duration.ofMinutes(1));

    @SuppressWarnings("unchecked")
    private final FirstAnswers answers = new FirstAnswers((ClusterAccess) Proxy.newProxyInstance(
            FirstAnswersTest.class.getClassLoader(),
            new Class<?>[] {ClusterAccess.class},
            (_, _, question) ->
                    CompletableFuture.completedStage(((Function<ClusterView, ?>) question[0]).apply(cluster.view()))));

    private boolean isRemoved;

    private RemoveVmResponse remove(String requestId, Duration sinceFirstTry) {
        RequestContext.Builder context = RequestContext.newBuilder().setRequestId(requestId);
        if (sinceFirstTry.isPositive()) {
            context.setRetryAfter(Times.toProto(sinceFirstTry));
        }
        RemoveVmRequest request =
                RemoveVmRequest.newBuilder().setVm("web").setContext(context).build();
        return answers.of(ClusterServiceGrpc.getRemoveVmMethod(), request, () -> {
                    if (isRemoved) {
                        throw gone;
                    }
                    isRemoved = true;
                    return CompletableFuture.completedStage(RemoveVmResponse.getDefaultInstance());
                })
                .toCompletableFuture()
                .join();
    }

    @Test
    void aRetryGetsTheFirstAnswerAndAnotherRequestIsDecidedAnew() {
        RemoveVmResponse first = remove("1", Duration.ZERO);

        assertThat(remove("1", Duration.ofSeconds(5))).isSameAs(first);
        assertThatThrownBy(() -> remove("2", Duration.ZERO)).hasCause(gone);
    }

    @Test
    void aSuccessorTakesTheWantedStateForDoneOnlyIfItsPredecessorMayHaveBeenAsked() {
        isRemoved = true;

        assertThatThrownBy(() -> remove("1", Duration.ofSeconds(5))).hasCause(gone);
        assertThat(remove("2", Duration.ofMinutes(2))).isEqualTo(RemoveVmResponse.getDefaultInstance());
    }
}
