package io.drover.cli.output;

import io.drover.model.text.Printable;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.OperationStep;
import io.drover.proto.v1.WatchOperationResponse;
import java.io.PrintStream;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;

/** Shows progress without a terminal, printing one line per change. */
public final class LineDisplay implements ProgressDisplay {
    private final PrintStream out;
    private final InstantSource clock;
    private final ZoneId zone;
    private final Map<String, String> shown = new HashMap<>();

    /** Each VM's last message, which its further attempts do not repeat. */
    private final Map<String, String> messages = new HashMap<>();

    /** Each printed line starts with the time of day. */
    public LineDisplay(PrintStream out, InstantSource clock, ZoneId zone) {
        this.out = out;
        this.clock = clock;
        this.zone = zone;
    }

    @Override
    public void update(WatchOperationResponse picture) {
        OperationRecord operation = picture.getOperation();
        for (OperationStep step : operation.getStepsList()) {
            show(operation, step);
        }
        if (operation.getCancelRequested() && operation.getState() == OperationState.OPERATION_STATE_RUNNING) {
            showIfNew("cancel", StateLabels.title(operation) + ": cancelling");
        }
        if (operation.getState() != OperationState.OPERATION_STATE_RUNNING) {
            boolean isTold = operation.getMessage().isEmpty() || messages.containsValue(operation.getMessage());
            showIfNew(
                    "end",
                    StateLabels.title(operation) + ": " + StateLabels.of(operation.getState())
                            + (isTold ? "" : ", " + operation.getMessage()));
        }
    }

    private void show(OperationRecord operation, OperationStep step) {
        String state = step.getVm() + ": " + describe(operation, step);
        String message = OperationView.withRemedy(step.getMessage(), step.getRemedy());
        if (!isNew("vm " + step.getVm(), state + message)) {
            return;
        }
        if (message.isEmpty()) {
            print(state);
        } else {
            boolean isRepeated = step.getMessage().equals(messages.put(step.getVm(), step.getMessage()));
            print(state + ": " + (isRepeated ? "as before" : message));
        }
    }

    private void showIfNew(String about, String text) {
        if (isNew(about, text)) {
            print(text);
        }
    }

    private boolean isNew(String about, String text) {
        return !text.equals(shown.put(about, text));
    }

    private void print(String text) {
        out.println(Quantities.clock(clock.instant(), zone) + "  " + Printable.line(text));
        out.flush();
    }

    private static String describe(OperationRecord operation, OperationStep step) {
        StringBuilder text = new StringBuilder(StateLabels.lower(step.getState()));
        if (OperationView.isOfReplicas(operation)) {
            text.append(step.getTarget().isEmpty() ? "" : " (replica on " + step.getTarget() + ")");
        } else if (!step.getSource().isEmpty() && !step.getTarget().isEmpty()) {
            text.append(" (")
                    .append(StateLabels.lower(step.getKind()))
                    .append(' ')
                    .append(step.getSource());
            text.append(" -> ").append(step.getTarget()).append(')');
        }
        if (step.getAttempts() > 1) {
            text.append(", attempt ").append(step.getAttempts());
        }
        // The figures are left to the final table, because the source corrects them after the move has ended.
        return text.toString();
    }
}
