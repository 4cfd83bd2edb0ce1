package io.drover.cli.output;

import io.drover.model.problem.UnknownWait;
import io.drover.model.text.Printable;
import io.drover.proto.v1.FailoverAdvice;
import io.drover.proto.v1.FailoverEstimate;
import io.drover.proto.v1.VmStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Shows estimated failover times, and the advice for shortening them. */
public final class EstimateView {
    private EstimateView() {}

    /** Returns a table of the VMs that have an estimate, followed by the advice; nothing if no VM has one. */
    public static List<String> lines(List<VmStatus> vms, List<FailoverAdvice> advice, boolean colours) {
        Table table = new Table()
                .column("VM")
                .numbers("FENCING")
                .numbers("HANDLES")
                .numbers("QUEUE")
                .numbers("START")
                .column("FAILOVER TIME");
        for (VmStatus vm : vms) {
            if (vm.getFailover().hasEstimate()) {
                FailoverEstimate estimate = vm.getFailover().getEstimate();
                table.row(
                        vm.getName(),
                        part(estimate.getFencing()),
                        waitsForFiles(estimate) ? "unknown" : part(estimate.getHandles()),
                        part(estimate.getQueue()),
                        part(estimate.getStart()),
                        summary(estimate));
            }
        }
        if (table.isEmpty()) {
            return List.of();
        }
        List<String> lines =
                new ArrayList<>(List.of("", "Estimated time from a host's failure until the VM begins to boot:"));
        lines.addAll(table.lines(colours));
        if (!advice.isEmpty()) {
            lines.addAll(List.of("", "To shorten failovers:"));
        }
        for (FailoverAdvice each : advice) {
            lines.add("* " + Printable.line(each.getText()));
            if (!each.getRemedy().isEmpty()) {
                lines.add("  " + Printable.line(each.getRemedy()));
            }
        }
        return Collections.unmodifiableList(lines);
    }

    /** Returns {@code about 17 s}, or {@code unknown: 16 s plus the wait for file handles}. */
    static String summary(FailoverEstimate estimate) {
        String known = roundedUp(estimate.getKnown())
                + (estimate.hasKnownAfterPowerLoss()
                        ? " (" + roundedUp(estimate.getKnownAfterPowerLoss()) + " after a power loss)"
                        : "");
        return estimate.hasTotal()
                ? "about " + known
                : "unknown: " + known + " plus the wait for "
                        + String.join(" and ", estimate.getUnknownWaitsList()).replace('_', ' ');
    }

    private static boolean waitsForFiles(FailoverEstimate estimate) {
        return estimate.getUnknownWaitsList().contains(UnknownWait.FILE_HANDLES.label())
                || estimate.getUnknownWaitsList().contains(UnknownWait.FILE_LOCKS.label());
    }

    private static String part(com.google.protobuf.Duration time) {
        return time.getSeconds() == 0 && time.getNanos() == 0 ? "" : Quantities.age(time);
    }

    private static String roundedUp(com.google.protobuf.Duration time) {
        return Quantities.duration(Duration.ofSeconds(time.getSeconds() + Integer.signum(time.getNanos())));
    }
}
