package io.drover.api;

import com.google.common.hash.Hashing;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.Plan;
import io.drover.proto.v1.PlannedMove;
import io.drover.proto.v1.ReplicaRecovery;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.VmResult;
import io.drover.proto.v1.VmStatus;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Marks each preview with a digest of its substance, and refuses a request whose confirmed preview no longer holds. */
final class ConfirmedPreviews {
    private static final int DIGEST_LENGTH = 16;

    private ConfirmedPreviews() {}

    /**
     * Answers a request with {@code decide}, which must also take it as a dry run.
     *
     * @param hasBegun whether an earlier try with this request ID has begun the change, and so outdated its own preview
     */
    @SuppressWarnings("unchecked") // a message's builder builds its own type
    static <Q, R extends Message> CompletionStage<R> check(
            Q request, Function<String, CompletionStage<Boolean>> hasBegun, Function<Q, CompletionStage<R>> decide) {
        RequestContext context = RequestContexts.of(request);
        if (context.getDryRun()) {
            return decide.apply(request).thenApply(answer -> {
                FieldDescriptor field = answer.getDescriptorForType().findFieldByName("preview");
                return field == null
                        ? answer
                        : (R) answer.toBuilder()
                                .setField(field, digest(List.of(answer)))
                                .build();
            });
        } else if (context.getConfirmedPreview().isEmpty()) {
            return decide.apply(request);
        }
        return hasBegun.apply(context.getRequestId())
                .thenCompose(isRetry -> isRetry ? decide.apply(request) : ifUnchanged(request, decide));
    }

    private static <Q, R extends Message> CompletionStage<R> ifUnchanged(
            Q request, Function<Q, CompletionStage<R>> decide) {
        RequestContext context = RequestContexts.of(request);
        return decide.apply(RequestContexts.with(request, asPreview(context))).thenCompose(now -> {
            require(context, digest(List.of(now)));
            return decide.apply(request);
        });
    }

    static RequestContext asPreview(RequestContext context) {
        return context.toBuilder().setDryRun(true).clearRequestId().build();
    }

    /** Throws {@link RequestException} unless the confirmed preview has this digest. */
    static void require(RequestContext context, String digest) {
        if (!context.getConfirmedPreview().equals(digest)) {
            throw new RequestException(RequestError.of(
                            ErrorKind.REFUSED,
                            "nothing was changed",
                            "the cluster has changed since the preview, and the request would now do something else",
                            "look at the new preview")
                    .coded(RefusalCode.PREVIEW_OUTDATED));
        }
    }

    /**
     * Returns a digest of which VMs move and how, which hosts receive VMs, and which VMs are left out. Sentences and
     * figures change all the time, and so does which of two equal hosts gets which VM.
     */
    static String digest(List<? extends Message> answers) {
        SortedSet<String> substance = new TreeSet<>();
        answers.forEach(answer -> collect(answer, substance));
        return Hashing.sha256()
                .hashUnencodedChars(String.join("\n", substance))
                .toString()
                .substring(0, DIGEST_LENGTH);
    }

    private static void collect(Object value, Set<String> substance) {
        switch (value) {
            case Plan plan -> {
                for (PlannedMove move : plan.getMovesList()) {
                    substance.add("moves " + move.getVm() + " " + move.getKind() + " from " + move.getSource());
                    substance.add("receives " + move.getTarget());
                }
                plan.getBlockedList().forEach(blocked -> substance.add("stays " + blocked.getVm()));
            }
            case ReplicaRecovery replica ->
                substance.add("recovers " + replica.getVm() + " on " + replica.getTarget() + " "
                        + (replica.getObstaclesCount() == 0));
            case VmResult result when result.hasRefusal() -> substance.add("refused " + result.getVm());
            case VmStatus _ -> {}
            case Message message -> message.getAllFields().values().forEach(field -> collect(field, substance));
            case List<?> list -> list.forEach(each -> collect(each, substance));
            default -> {}
        }
    }
}
