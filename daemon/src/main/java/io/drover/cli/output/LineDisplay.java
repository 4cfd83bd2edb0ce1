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
            showIfNew("vm " + step.getVm(), step.getVm() + ": " + describe(step));
        }
        if (operation.getCancelRequested() && operation.getState() == OperationState.OPERATION_STATE_RUNNING) {
            showIfNew("cancel", StateLabels.title(operation) + ": cancelling");
        }
        if (operation.getState() != OperationState.OPERATION_STATE_RUNNING) {
            showIfNew(
                    "end",
                    StateLabels.title(operation) + ": " + StateLabels.of(operation.getState())
                            + (operation.getMessage().isEmpty() ? "" : ", " + operation.getMessage()));
        }
    }

    private void showIfNew(String about, String text) {
        if (!text.equals(shown.put(about, text))) {
            out.println(Quantities.clock(clock.instant(), zone) + "  " + Printable.line(text));
            out.flush();
        }
    }

    private static String describe(OperationStep step) {
        StringBuilder text = new StringBuilder(StateLabels.lower(step.getState()));
        if (!step.getSource().isEmpty() && !step.getTarget().isEmpty()) {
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
        String message = OperationView.withRemedy(step.getMessage(), step.getRemedy());
        return message.isEmpty() ? text.toString() : text + ": " + message;
    }
}
