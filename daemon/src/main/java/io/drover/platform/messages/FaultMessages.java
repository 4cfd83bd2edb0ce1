package io.drover.platform.messages;

import io.drover.model.Labelled;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultRemedy;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.GetStatusResponseOrBuilder;
import io.drover.proto.v1.Severity;
import io.drover.proto.v1.StatusProblem;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes and reads the problems and news of a status. Sentences, values and advice are lists of the same order. Pure. */
public final class FaultMessages {
    private static final int AFFECTED_MAX = 100;

    private FaultMessages() {}

    /** Replaces the problems of a status. */
    public static void setProblems(GetStatusResponse.Builder status, List<Fault> problems) {
        status.clearProblems().clearProblemDetails().clearToDo();
        problems.forEach(fault -> status.addProblems(fault.text())
                .addProblemDetails(toProto(fault))
                .addToDo(RemedyText.of(fault.toDo())));
    }

    /** Replaces the news of a status. */
    public static void setNews(GetStatusResponse.Builder status, List<Fault> news) {
        status.clearNews().clearNewsDetails();
        news.forEach(fault -> status.addNews(fault.text()).addNewsDetails(toProto(fault)));
    }

    /** Returns the problems of a status. */
    public static Stream<Fault> problems(GetStatusResponseOrBuilder status) {
        return read(status.getProblemsList(), status.getProblemDetailsList());
    }

    /** Returns the news of a status. */
    public static Stream<Fault> news(GetStatusResponseOrBuilder status) {
        return read(status.getNewsList(), status.getNewsDetailsList());
    }

    /** Returns the problems, and then the news. */
    public static List<Fault> all(GetStatusResponseOrBuilder status) {
        return Stream.concat(problems(status), news(status)).toList();
    }

    private static Stream<Fault> read(List<String> texts, List<StatusProblem> details) {
        return IntStream.range(0, details.size()).mapToObj(at -> fromProto(details.get(at), texts.get(at)));
    }

    private static StatusProblem toProto(Fault fault) {
        Severity severity = switch (fault.severity()) {
            case INFO -> Severity.SEVERITY_INFO;
            case WARNING -> Severity.SEVERITY_WARNING;
            case ERROR -> Severity.SEVERITY_ERROR;
        };
        return StatusProblem.newBuilder()
                .setKind(fault.kind().label())
                .setSeverity(severity)
                .setSubject(fault.subject())
                .setCause(fault.cause().label())
                .addAllNodes(names(fault.nodes()))
                .addAllVms(names(fault.vms()))
                .setRemedy(fault.remedy().label())
                .setPlanned(fault.isPlanned())
                .addAllRemedySteps(RemedyMessages.toProto(fault.toDo()))
                .build();
    }

    private static List<String> names(List<?> affected) {
        return affected.stream().limit(AFFECTED_MAX).map(Object::toString).toList();
    }

    private static Fault fromProto(StatusProblem message, String text) {
        return Fault.labelled(message.getKind(), message.getSubject(), text)
                .because(Labelled.find(Cause.class, message.getCause()).orElse(Cause.NONE))
                .affecting(
                        message.getNodesList().stream().map(NodeId::new).toList(),
                        message.getVmsList().stream().map(VmId::new).toList())
                .withRemedy(
                        Labelled.find(FaultRemedy.class, message.getRemedy()).orElse(FaultRemedy.NONE))
                .withToDo(RemedyMessages.fromProto(message.getRemedyStepsList()))
                .planned(message.getPlanned());
    }
}
