package io.drover.cli.vm;

import com.google.protobuf.Message;
import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.ListOperationsRequest;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.VmResult;
import io.drover.proto.v1.VmResults;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** One request about several VMs, with one preview, its progress, and a result for each VM. */
final class VmWish {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(2);

    private final WriteCommand command;
    private final ClusterClient client;
    private final List<String> vms;
    private final UnaryOperator<String> title;
    private final ClusterClient.VmsCall call;

    /** Takes what is done to a VM, in words, by its name. */
    VmWish(
            WriteCommand command,
            ClusterClient client,
            List<String> vms,
            UnaryOperator<String> title,
            ClusterClient.VmsCall call) {
        this.command = command;
        this.client = client;
        this.vms = vms;
        this.title = title;
        this.call = call;
    }

    /** Makes a change that is complete when its call returns. {@code lines} says what was done. */
    ExitCode carryOut(Function<VmResult, List<String>> lines) {
        return carryOutThen(results -> print(results, result -> {
            command.print(answerOf(result), lines.apply(result));
            return ExitCode.DONE;
        }));
    }

    /** Begins an operation for each VM, and optionally waits until all have ended. */
    ExitCode begin(boolean wait) {
        return carryOutThen(results -> {
            Map<String, OperationRecord> ended = wait ? awaitEnds(results) : Map.of();
            return print(results, result -> {
                Message answer = answerOf(result);
                if (result.hasMigrated() && !command.program().asks()) {
                    command.previewOf(title.apply(result.getVm()), answer).forEach(command.program()::note);
                }
                return WriteCommand.operationOf(answer)
                        .map(begun -> ended.get(begun.getId()))
                        .map(operation -> command.printEnd(answer, operation))
                        .orElseGet(() -> command.follow(client, answer, wait));
            });
        });
    }

    private ExitCode carryOutThen(Function<VmResults, ExitCode> print) {
        if (command.isDryRun()) {
            ExitCode code = print(send(command.context(true)), result -> {
                Message answer = answerOf(result);
                command.print(answer, command.previewOf("would be done: " + title.apply(result.getVm()), answer));
                return WriteCommand.isBlocked(answer) ? ExitCode.REFUSED : ExitCode.DONE;
            });
            command.program().note("nothing was changed; run it without --dry-run to apply the changes");
            return code;
        }
        return command.program().asks()
                ? command.onceConfirmed(this::showPreview, this::send)
                        .map(print)
                        .orElse(ExitCode.FAILED)
                : print.apply(send(command.context(false)));
    }

    private String showPreview() {
        VmResults preview = send(command.context(true));
        for (VmResult result : preview.getResultsList()) {
            List<String> lines = result.hasRefusal()
                    ? List.of(CommandException.of(result.getRefusal()).text())
                    : command.previewOf(title.apply(result.getVm()), answerOf(result));
            lines.forEach(command.program()::note);
        }
        return preview.getPreview();
    }

    private VmResults send(RequestContext context) {
        return client.writeForVms(context, call, done -> command.program().note(done + " of " + vms.size() + " done"));
    }

    /** Prints each result, and returns the first exit code that is no success. */
    private ExitCode print(VmResults results, Function<VmResult, ExitCode> accepted) {
        return command.program().printingOneList(() -> {
            ExitCode code = ExitCode.DONE;
            for (VmResult result : results.getResultsList()) {
                ExitCode own = result.hasRefusal() ? refused(result) : accepted.apply(result);
                code = code == ExitCode.DONE ? own : code;
            }
            return code;
        });
    }

    private ExitCode refused(VmResult result) {
        CommandException refusal = CommandException.of(result.getRefusal());
        command.program().note(refusal.text());
        return refusal.code();
    }

    private static Message answerOf(VmResult result) {
        return (Message) result.getField(result.getOneofFieldDescriptor(
                VmResult.getDescriptor().getOneofs().getFirst()));
    }

    /** Returns the operations as they have ended, without any that the cluster has forgotten meanwhile. */
    private Map<String, OperationRecord> awaitEnds(VmResults results) {
        Set<String> open = results.getResultsList().stream()
                .flatMap(result -> WriteCommand.operationOf(answerOf(result)).stream())
                .map(OperationRecord::getId)
                .collect(Collectors.toCollection(HashSet::new));
        int all = open.size();
        Map<String, OperationRecord> ended = new HashMap<>();
        Deadline nextNote = MonotonicClock.SYSTEM.in(PROGRESS_EVERY);
        int noted = -1;
        while (!open.isEmpty() && MonotonicClock.SYSTEM.sleep(POLL)) {
            List<OperationRecord> kept = client.write(
                            stub -> stub.listOperations(ListOperationsRequest.getDefaultInstance()))
                    .getOperationsList();
            kept.stream()
                    .filter(operation -> open.contains(operation.getId())
                            && operation.getState() != OperationState.OPERATION_STATE_RUNNING)
                    .forEach(operation -> ended.put(operation.getId(), operation));
            open.retainAll(kept.stream().map(OperationRecord::getId).collect(Collectors.toSet()));
            open.removeAll(ended.keySet());
            if (nextNote.isOver() && !open.isEmpty() && noted != open.size()) {
                command.program().note(all - open.size() + " of " + all + " operations have ended");
                nextNote = MonotonicClock.SYSTEM.in(PROGRESS_EVERY);
                noted = open.size();
            }
        }
        return ended;
    }
}
