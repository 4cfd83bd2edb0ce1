package io.drover.api;

import io.drover.model.OperationId;
import io.drover.model.windows.PowerAnswer;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.WindowsState;
import io.drover.proto.v1.PowerAnswers;
import java.util.List;
import java.util.Optional;

/** Converts the orders to stop and start roles, and their answers, to and from messages. */
final class RolePowerCodec {
    private RolePowerCodec() {}

    static io.drover.proto.v1.PowerOrder toProto(PowerOrder order) {
        return io.drover.proto.v1.PowerOrder.newBuilder()
                .setDrain(order.drain().value())
                .setGroup(order.group())
                .setChange(order.change().text())
                .build();
    }

    /** Returns empty for a change that only a newer release knows. */
    static Optional<PowerOrder> fromProto(io.drover.proto.v1.PowerOrder message) {
        return WindowsState.find(message.getChange(), PowerOrder.Change.class)
                .map(change -> new PowerOrder(new OperationId(message.getDrain()), message.getGroup(), change));
    }

    static PowerAnswers toProto(List<PowerAnswer> answers) {
        PowerAnswers.Builder message = PowerAnswers.newBuilder();
        answers.forEach(answer -> message.addAnswersBuilder()
                .setOrder(toProto(answer.order()))
                .setCourse(answer.course().text())
                .setError(answer.error()));
        return message.build();
    }

    static List<PowerAnswer> fromProto(PowerAnswers message) {
        return message.getAnswersList().stream()
                .flatMap(answer -> fromProto(answer.getOrder()).stream()
                        .map(order -> new PowerAnswer(
                                order,
                                WindowsState.parse(answer.getCourse(), PowerAnswer.Course.OPEN),
                                answer.getError())))
                .toList();
    }
}
