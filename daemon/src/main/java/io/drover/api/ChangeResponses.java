package io.drover.api;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.drover.api.ClusterAccess.Submitted;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.platform.messages.RemedyText;
import io.drover.proto.v1.OperationRecord;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Turns what the coordinator has answered into the response of a call. Pure. */
final class ChangeResponses {
    private ChangeResponses() {}

    /** Returns a method's response without any field. */
    static <R> R empty(MethodDescriptor<?, R> method) {
        return Objects.requireNonNull(((PrototypeMarshaller<R>) method.getResponseMarshaller()).getMessagePrototype());
    }

    /** Fills in those of the fields {@code effects}, {@code plan}, {@code notes}, {@code replicas} and {@code operation} that it has. */
    static <R extends Message> R of(MethodDescriptor<?, R> method, Submitted done) {
        PrototypeMarshaller<R> type = (PrototypeMarshaller<R>) method.getResponseMarshaller();
        Message.Builder response = empty(method).newBuilderForType();
        boolean hasPlan = response.getDescriptorForType().findFieldByName("plan") != null;
        for (FieldDescriptor field : response.getDescriptorForType().getFields()) {
            switch (field.getName()) {
                case "effects" -> response.setField(field, done.effects());
                case "plan" -> response.setField(field, RequestCodec.toProto(done.plan()));
                case "replicas" ->
                    response.setField(
                            field,
                            done.plan().replicas().stream()
                                    .map(ReplicationResponses::of)
                                    .toList());
                case "notes" -> response.setField(field, hasPlan ? done.plan().notes() : withRemedies(done.plan()));
                case "operation" -> {
                    // A dry run that has no plan to show is answered with an empty operation.
                    if (done.operation().isPresent() || !hasPlan) {
                        response.setField(field, done.operation().orElse(OperationRecord.getDefaultInstance()));
                    }
                }
                case "preview" -> {}
                default -> throw new AssertionError("nothing fills " + field.getFullName());
            }
        }
        return type.getMessageClass().cast(response.build());
    }

    /** Returns the notes for a response that cannot hold the plan's obstacles, followed by their remedies. */
    private static List<String> withRemedies(Plan plan) {
        Stream<String> remedies = plan.blocked().stream()
                .flatMap(obstacle ->
                        obstacle.vm().map(vm -> "for " + vm + ": " + RemedyText.of(obstacle.remedy())).stream());
        return Stream.concat(plan.notes().stream(), remedies).toList();
    }
}
