package io.drover.model.inspection;

import io.drover.model.Grade;
import io.drover.model.report.PatchLevel;
import io.drover.model.windows.WindowsNodeState;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The answers for one host.
 *
 * @param state in its Windows cluster
 * @param memoryLeft the bytes that the other nodes would have free once they ran its roles
 */
public record JudgedHost(
        String name,
        Optional<WindowsNodeState> state,
        GradedAnswer drain,
        GradedAnswer mayGoDown,
        Optional<GradedAnswer> failOver,
        OptionalLong runningVms,
        OptionalLong memoryLeft,
        PatchLevel patches) {
    public boolean isReady() {
        return drain.grade() == Grade.YES && mayGoDown.grade() == Grade.YES;
    }
}
