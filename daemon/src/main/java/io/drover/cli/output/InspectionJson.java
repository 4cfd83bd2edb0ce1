package io.drover.cli.output;

import io.drover.model.inspection.EstateFinding;
import io.drover.model.inspection.EstateReport;
import io.drover.model.inspection.EstateVerdict;
import io.drover.model.inspection.GradedAnswer;
import io.drover.model.inspection.InspectionReport;
import io.drover.model.inspection.JudgedHost;
import io.drover.model.inspection.JudgedVm;
import io.drover.model.report.PatchLevel;
import io.drover.model.text.Words;
import io.drover.model.windows.WindowsNodeState;
import io.drover.platform.json.ProtoJson;
import io.drover.platform.json.ProtoWords;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.InspectedHost;
import io.drover.proto.v1.Inspection;
import io.drover.proto.v1.InspectionFinding;
import io.drover.proto.v1.InspectionVerdict;
import io.drover.proto.v1.WindowsRuling;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The report of {@code drover inspect} for programs, as docs/reference/json.md describes it. */
public final class InspectionJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private InspectionJson() {}

    public static ObjectNode of(Inspected inspected) {
        InspectionReport report = inspected.report();
        ObjectNode tree = ProtoJson.tree(Inspection.newBuilder()
                .setVerdict(of(report.verdict()))
                .setAt(Times.toProto(report.at()))
                .addAllWindowsClusters(inspected.clusters().values())
                .build());
        report.hosts().forEach(host -> tree.withArray("hosts").add(of(host)));
        tree.putArray("accepted");
        ArrayNode unused = tree.putArray("unusedAcceptances");
        report.unusedAcceptances().forEach(entry -> unused.add(entry.key()));
        report.estates().stream()
                .flatMap(estate -> estate.findings().stream().map(finding -> Map.entry(finding, estate.name())))
                .sorted(Map.Entry.comparingByKey(EstateFinding.ORDER))
                .forEachOrdered(each -> tree.withArray(listOf(each.getKey()))
                        .add(of(each.getKey()).put("estate", each.getValue())));
        report.estates().forEach(estate -> tree.withArray("estates").add(of(estate)));
        return tree;
    }

    private static InspectionVerdict of(EstateVerdict verdict) {
        return InspectionVerdict.valueOf("INSPECTION_VERDICT_" + verdict);
    }

    private static String listOf(EstateFinding finding) {
        return finding.isAccepted()
                ? "accepted"
                : switch (finding.level()) {
                    case CRITICAL, WARNING -> "problems";
                    case NOT_CHECKED -> "notChecked";
                    case ADVICE -> "advice";
                };
    }

    private static ObjectNode of(EstateFinding finding) {
        ObjectNode tree = ProtoJson.tree(InspectionFinding.newBuilder()
                .setKind(finding.kind())
                .setSubject(finding.subject())
                .setCritical(finding.level() == EstateFinding.Level.CRITICAL)
                .setText(finding.text())
                .setRemedy(finding.remedy())
                .build());
        finding.names().forEach(tree.putArray("names")::add);
        return finding.isAccepted() ? tree.put("level", finding.level().label()).put("reason", finding.reason()) : tree;
    }

    private static ObjectNode of(JudgedHost host) {
        InspectedHost.Builder message = InspectedHost.newBuilder()
                .setName(host.name())
                .setState(host.state().map(WindowsNodeState::text).orElse(""))
                .setReady(host.isReady())
                .setDrain(of(host.drain()))
                .setMayGoDown(of(host.mayGoDown()));
        host.failOver().map(InspectionJson::of).ifPresent(message::setFailOver);
        host.runningVms().ifPresent(count -> message.setRunningVms(Math.toIntExact(count)));
        host.memoryLeft().ifPresent(message::setMemoryLeft);
        PatchLevel patches = host.patches();
        ObjectNode tree = ProtoJson.tree(message.build())
                .put("windows", patches.windows())
                .put("build", patches.buildText())
                .put("processor", patches.processor());
        patches.lastUpdate()
                .ifPresent(update -> tree.putObject("lastUpdate")
                        .put("id", update.id())
                        .put("installedOn", update.installedOn().toString()));
        patches.bootedAt().ifPresent(at -> tree.put("bootedAt", at.toString()));
        patches.isRebootPending().ifPresent(isPending -> tree.put("rebootPending", isPending));
        return tree;
    }

    private static WindowsRuling of(GradedAnswer answer) {
        return WindowsRuling.newBuilder()
                .setAnswer(answer.grade().text())
                .addAllReasons(answer.reasons())
                .build();
    }

    private static ObjectNode of(EstateReport estate) {
        ObjectNode tree = NODES.objectNode()
                .put("name", estate.name())
                .put("kind", estate.kind().label())
                .put("verdict", ProtoWords.of(of(estate.verdict())));
        estate.hosts().stream().map(JudgedHost::name).forEach(tree.putArray("hosts")::add);
        ObjectNode checks = tree.putObject("checks");
        estate.checks().forEach((check, outcome) -> checks.put(check.label(), outcome.label()));
        estate.vms().stream().map(InspectionJson::of).forEach(tree.putArray("vms")::add);
        return tree;
    }

    private static ObjectNode of(JudgedVm vm) {
        ObjectNode tree = NODES.objectNode()
                .put("name", vm.name())
                .put("host", vm.host())
                .put("state", Words.of(vm.state()))
                .put("role", vm.role().isPresent())
                .put("memory", vm.memory())
                .put("processors", vm.processors());
        vm.replica().ifPresent(replica -> tree.put("replicaServer", replica.server()));
        vm.notes().forEach(tree.putArray("notes")::add);
        vm.targets().forEach(tree.putArray("targets")::add);
        return tree.set("move", ProtoJson.tree(of(vm.move())));
    }
}
