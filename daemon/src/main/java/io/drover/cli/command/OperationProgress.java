package io.drover.cli.command;

import io.drover.cli.output.LineDisplay;
import io.drover.cli.output.LiveDisplay;
import io.drover.cli.output.OperationView;
import io.drover.cli.output.ProgressDisplay;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.StateLabels;
import io.drover.client.ClusterClient;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.OperationStep;
import io.drover.proto.v1.StepState;
import io.drover.proto.v1.WatchOperationRequest;
import io.drover.proto.v1.WatchOperationResponse;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import io.grpc.Context;
import java.util.ArrayList;
import java.util.List;

/** Watches an operation until it ends. If the user stops watching, prints that the operation continues. */
public final class OperationProgress {
    private final RootCommand program;
    private final ClusterClient client;
    private volatile OperationRecord last = OperationRecord.getDefaultInstance();

    public OperationProgress(RootCommand program, ClusterClient client) {
        this.program = program;
        this.client = client;
    }

    /** Shows progress until the operation ends and returns its final record. */
    public OperationRecord untilEnd(String id) {
        last = OperationRecord.newBuilder().setId(id).build();
        ProgressDisplay display = display();
        Thread farewell = new Thread(() -> sayThatItGoesOn(last), "watch-farewell");
        Runtime.getRuntime().addShutdownHook(farewell);
        try {
            WatchOperationRequest request =
                    WatchOperationRequest.newBuilder().setId(id).build();
            client.<WatchOperationResponse>follow(stub -> stub.watchOperation(request), picture -> {
                last = picture.getOperation();
                display.update(picture);
                return last.getState() == OperationState.OPERATION_STATE_RUNNING;
            });
            return last;
        } finally {
            removeHook(farewell);
        }
    }

    /** Returns an action that shows the operation's present progress, for a caller that does its own polling. */
    public Runnable snapshots(String id) {
        ProgressDisplay display = display();
        WatchOperationRequest request =
                WatchOperationRequest.newBuilder().setId(id).build();
        return () -> {
            // Closing the context ends the stream.
            try (Context.CancellableContext call = Context.current().withCancellation()) {
                call.run(() -> client.<WatchOperationResponse>follow(stub -> stub.watchOperation(request), picture -> {
                    display.update(picture);
                    return false;
                }));
            } catch (CommandException unanswered) {
                // The caller's own polling notices a cluster that is away.
            }
        };
    }

    /** Returns the exit code for a finished operation and prints any failure to standard error. */
    public static ExitCode verdict(RootCommand program, OperationRecord operation) {
        ExitCode code = ExitCode.of(operation);
        String title = StateLabels.title(operation);
        if (code == ExitCode.DONE) {
            program.note(title + " completed in " + Quantities.duration(OperationView.took(operation))
                    + (operation.getMessage().isEmpty() ? "" : ": " + operation.getMessage()));
            return code;
        }
        List<String> left = new ArrayList<>();
        List<String> remedies = new ArrayList<>();
        for (OperationStep step : operation.getStepsList()) {
            if (step.getState() != StepState.STEP_STATE_DONE) {
                boolean isInSummary = operation.getMessage().contains(step.getMessage());
                left.add(step.getVm() + " is left" + (isInSummary ? "" : ": " + step.getMessage()));
                if (!step.getRemedy().isEmpty() && !remedies.contains(step.getRemedy())) {
                    remedies.add(step.getRemedy());
                }
            }
        }
        if (remedies.isEmpty()) {
            remedies.add("see the details: drover op show " + operation.getId());
        }
        String end = operation.getState() == OperationState.OPERATION_STATE_CANCELLED ? " was cancelled" : " failed";
        String message = operation.getMessage().isEmpty() ? "" : ": " + operation.getMessage();
        program.note(new CommandException(code, title + end + message, String.join("\n", left), remedies).text());
        return code;
    }

    private ProgressDisplay display() {
        Surroundings surroundings = program.surroundings();
        return program.colours()
                ? new LiveDisplay(surroundings.err(), surroundings.clock())
                : new LineDisplay(surroundings.err(), surroundings.clock(), surroundings.zone());
    }

    private void sayThatItGoesOn(OperationRecord operation) {
        boolean known = !operation.getNode().isEmpty() || !operation.getVm().isEmpty();
        String title = known ? StateLabels.title(operation) : "operation " + operation.getId();
        program.note("stopped watching; " + title + " continues" + "\n  watch it again: drover op watch "
                + operation.getId() + "\n  cancel it:      drover op cancel " + operation.getId());
    }

    public static void removeHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            // The process is ending and the hook is running: there is nothing left to remove.
            return;
        }
    }
}
