package io.drover.runtime;

import io.drover.api.StatusResponses;
import io.drover.codec.OperationCodec;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.OperationId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.StepState;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.node.seat.CoordinatorSeat;
import io.drover.proto.v1.MoveProgressOfVm;
import io.drover.proto.v1.WatchOperationResponse;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Follows one operation for one watcher. Runs on the event loop. */
final class OperationFollower {
    private final CoordinatorSeat seat;
    private final OperationId id;
    private final Consumer<WatchOperationResponse> listener;
    private final Consumer<Optional<Throwable>> end;
    private final RequestException unseated;
    private final Runnable onChange = this::poll;
    private @Nullable WatchOperationResponse last;
    private boolean ended;

    OperationFollower(
            CoordinatorSeat seat,
            OperationId id,
            Consumer<WatchOperationResponse> listener,
            Consumer<Optional<Throwable>> end,
            RequestException unseated) {
        this.seat = seat;
        this.id = id;
        this.listener = listener;
        this.end = end;
        this.unseated = unseated;
    }

    void start() {
        seat.onChange(onChange);
        poll();
    }

    void stop() {
        ended = true;
        seat.forgetListener(onChange);
    }

    private void poll() {
        if (ended) {
            return;
        }
        Optional<ClusterView> view = seat.view();
        if (view.isEmpty()) {
            finish(Optional.of(unseated));
            return;
        }
        Operation operation = view.get().operations().get(id);
        if (operation == null) {
            finish(Optional.of(new RequestException(RequestError.of(
                            ErrorKind.USAGE,
                            "there is no operation '" + id + "'",
                            "it never existed, or it ended too long ago",
                            "drover op list")
                    .coded(RefusalCode.NO_SUCH_OPERATION))));
            return;
        }
        WatchOperationResponse now = answer(operation, view.get());
        if (!now.equals(last)) {
            last = now;
            listener.accept(now);
        }
        if (operation.state().isFinal()) {
            finish(Optional.empty());
        }
    }

    private void finish(Optional<Throwable> failure) {
        stop();
        end.accept(failure);
    }

    private static WatchOperationResponse answer(Operation operation, ClusterView view) {
        WatchOperationResponse.Builder answer =
                WatchOperationResponse.newBuilder().setOperation(OperationCodec.toProto(operation));
        operation.steps().stream()
                .filter(step -> step.state() == StepState.RUNNING)
                .flatMap(step -> Optional.ofNullable(view.vms().get(step.vm())).stream())
                .map(vm -> StatusResponses.vm(vm, view))
                .filter(vm -> vm.hasMove())
                .forEach(vm -> answer.addProgress(
                        MoveProgressOfVm.newBuilder().setVm(vm.getName()).setProgress(vm.getMove())));
        return answer.build();
    }
}
