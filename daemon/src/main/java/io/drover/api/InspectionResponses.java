package io.drover.api;

import io.drover.engine.coordinator.status.Inspection;
import io.drover.engine.coordinator.status.InspectionFindings.Finding;
import io.drover.engine.coordinator.status.InspectionFindings.Level;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.windows.WindowsNodeState;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.InspectedHost;
import io.drover.proto.v1.InspectionFinding;
import io.drover.proto.v1.InspectionVerdict;
import io.drover.proto.v1.WindowsRuling;

/** Puts an {@link Inspection} into its message. Pure. */
public final class InspectionResponses {
    private InspectionResponses() {}

    public static io.drover.proto.v1.Inspection of(Inspection inspection) {
        io.drover.proto.v1.Inspection.Builder message = io.drover.proto.v1.Inspection.newBuilder()
                .setVerdict(InspectionVerdict.valueOf("INSPECTION_VERDICT_" + inspection.verdict()))
                .setAt(Times.toProto(inspection.view().now()))
                .addAllWindowsClusters(
                        WindowsResponses.clusters(inspection.view(), new WindowsClusters(inspection.view())));
        inspection.hosts().forEach(host -> message.addHosts(of(host)));
        for (Finding finding : inspection.findings()) {
            InspectionFinding.Builder entry = switch (finding.level()) {
                case CRITICAL, WARNING -> message.addProblemsBuilder();
                case NOT_CHECKED -> message.addNotCheckedBuilder();
                case ADVICE -> message.addAdviceBuilder();
            };
            entry.setKind(finding.kind())
                    .setSubject(finding.subject())
                    .setCritical(finding.level() == Level.CRITICAL)
                    .setText(finding.text())
                    .setRemedy(finding.remedy());
        }
        return message.build();
    }

    private static InspectedHost of(Inspection.Host host) {
        InspectedHost.Builder message = InspectedHost.newBuilder()
                .setName(host.name())
                .setState(host.state().map(WindowsNodeState::text).orElse(""))
                .setReady(host.isReady())
                .setDrain(of(host.drain()))
                .setMayGoDown(of(host.mayGoDown()));
        host.failOver().map(InspectionResponses::of).ifPresent(message::setFailOver);
        host.runningVms().ifPresent(count -> message.setRunningVms(Math.toIntExact(count)));
        host.memoryLeft().ifPresent(message::setMemoryLeft);
        return message.build();
    }

    private static WindowsRuling of(Inspection.Answer answer) {
        return WindowsRuling.newBuilder()
                .setAnswer(answer.grade().text())
                .addAllReasons(answer.reasons())
                .build();
    }
}
