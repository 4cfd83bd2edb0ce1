package io.drover.cli.command;

import com.google.protobuf.Message;
import io.drover.cli.output.OperationView;
import io.drover.cli.output.PlanView;
import io.drover.cli.output.Printer;
import io.drover.cli.output.ReportView;
import io.drover.cli.output.StateLabels;
import io.drover.client.ClusterClient;
import io.drover.model.problem.RefusalCode;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.CompatibilityReport;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.Plan;
import io.drover.proto.v1.RequestContext;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that makes a change: it shows the plan, asks on a terminal, applies it and suggests the next step. */
public abstract class WriteCommand extends BaseCommand.Client {
    /** The per-agent timeout for calls that query hosts, which is slower than a coordinator's decision alone. */
    public static final Duration WITH_HOSTS = Duration.ofSeconds(25);

    @Option(
            names = "--dry-run",
            description = "Show what would be done and what would block it, without changing anything.")
    private boolean dryRun;

    private boolean isStep;

    /** A command that acts on a node. */
    public abstract static class OfNode extends WriteCommand {
        @Parameters(paramLabel = "NODE", description = "Name of the node.")
        public String name = "";
    }

    /**
     * Applies a change that the cluster plans, and optionally waits for it to finish.
     *
     * @param within the per-agent timeout for each call
     * @param call makes the call; the response has a plan, an operation and possibly the hosts' report
     */
    public final <T extends Message> ExitCode carryOut(
            ClusterClient client,
            String title,
            Duration within,
            boolean wait,
            BiFunction<ClusterServiceBlockingStub, RequestContext, T> call) {
        if (dryRun) {
            T answer = write(client, call, true, within);
            print(answer, foreseen("would be done: " + title, answer));
            program().note("nothing was changed; run it without --dry-run to apply the changes");
            return isBlocked(answer) ? ExitCode.REFUSED : ExitCode.DONE;
        }
        if (program().asks()) {
            Supplier<String> show = () -> {
                T preview = write(client, call, true, within);
                foreseen(title, preview).forEach(program()::note);
                return digestOf(preview);
            };
            return onceConfirmed(show, context -> write(client, call, context, within))
                    .map(answer -> follow(client, answer, wait))
                    .orElse(ExitCode.FAILED);
        }
        T answer = write(client, call, false, within);
        foreseen(title, answer).forEach(program()::note);
        return follow(client, answer, wait);
    }

    /** Returns the preview of a change. */
    private List<String> foreseen(String title, Message answer) {
        boolean colours = program().colours();
        List<String> lines = new ArrayList<>(PlanView.lines(title, plan(answer), colours));
        Optional.ofNullable(answer.getDescriptorForType().findFieldByName("notes"))
                .ifPresent(notes -> ((List<?>) answer.getField(notes)).forEach(note -> lines.add(note.toString())));
        report(answer).ifPresent(said -> lines.addAll(ReportView.lines(said, colours)));
        return lines;
    }

    /** Returns the title, and below it what the cluster says that the change does. */
    private static List<String> withEffects(String title, Message answer) {
        List<String> lines = new ArrayList<>(List.of(title));
        Optional.ofNullable(answer.getDescriptorForType().findFieldByName("effects"))
                .ifPresent(effects -> ((List<?>) answer.getField(effects)).forEach(effect -> lines.add("  " + effect)));
        return lines;
    }

    private static Plan plan(Message answer) {
        return part(answer, "plan", Plan.class).orElse(Plan.getDefaultInstance());
    }

    private static Optional<CompatibilityReport> report(Message answer) {
        return part(answer, "report", CompatibilityReport.class);
    }

    private static <P extends Message> Optional<P> part(Message answer, String name, Class<P> type) {
        return Optional.ofNullable(answer.getDescriptorForType().findFieldByName(name))
                .filter(answer::hasField)
                .map(answer::getField)
                .map(type::cast);
    }

    /** Applies a change to one VM or operation that needs no plan, and optionally waits for it to finish. */
    public final <T extends Message> ExitCode carryOutOperation(
            ClusterClient client,
            String title,
            boolean wait,
            BiFunction<ClusterServiceBlockingStub, RequestContext, T> call) {
        Optional<ExitCode> end = endBefore(client, title, call);
        return end.isPresent() ? end.get() : follow(client, write(client, call, false), wait);
    }

    /** Applies a change that is complete when the call returns. */
    public final <T extends Message> ExitCode carryOutAtOnce(
            ClusterClient client,
            String title,
            BiFunction<ClusterServiceBlockingStub, RequestContext, T> call,
            Function<T, List<String>> lines) {
        Optional<ExitCode> end = endBefore(client, title, call);
        return end.isPresent() ? end.get() : atOnce(client, call, lines);
    }

    /** Returns the exit code if a change without a plan stops early because it is a dry run or was declined. */
    private <T extends Message> Optional<ExitCode> endBefore(
            ClusterClient client, String title, BiFunction<ClusterServiceBlockingStub, RequestContext, T> call) {
        if (dryRun) {
            return Optional.of(dryRun(title, write(client, call, true)));
        }
        if (program().asks()) {
            withEffects(title, write(client, call, true)).forEach(program()::note);
            return confirmed() ? Optional.empty() : Optional.of(ExitCode.FAILED);
        }
        return Optional.empty();
    }

    public final <T extends Message> ExitCode atOnce(
            ClusterClient client,
            BiFunction<ClusterServiceBlockingStub, RequestContext, T> call,
            Function<T, List<String>> lines) {
        T answer = write(client, call, false);
        print(answer, lines.apply(answer));
        return ExitCode.DONE;
    }

    /** Applies a settings or membership change whose response lists its effects. */
    public final <T extends Message> ExitCode carryOutChange(
            ClusterClient client,
            String title,
            BiFunction<ClusterServiceBlockingStub, RequestContext, T> call,
            Function<T, List<String>> effects) {
        return carryOutAtOnce(client, title, call, answer -> told(effects.apply(answer)));
    }

    /**
     * Applies a change that would kill VMs if made by mistake. Always prints what it will do, and proceeds only if the
     * operator types the target's name or passed {@code --yes}.
     */
    public final <T extends Message> ExitCode carryOutDanger(
            ClusterClient client,
            String title,
            String name,
            BiFunction<ClusterServiceBlockingStub, RequestContext, T> call,
            Function<T, List<String>> effects) {
        if (dryRun) {
            return dryRun(title, write(client, call, true));
        }
        requireAnswer(name);
        write(client, call, true);
        return confirmedDanger(title, name)
                ? atOnce(client, call, answer -> told(effects.apply(answer)))
                : ExitCode.FAILED;
    }

    /** Refuses a dangerous change if nobody can confirm it. */
    public final void requireAnswer(String argument) {
        requireAnswer(argument, "can turn VMs off");
    }

    /** The same for another danger, worded to follow "this command". */
    public final void requireAnswer(String argument, String danger) {
        if (!dryRun && !program().isAnsweredFor()) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "'" + (spec().qualifiedName() + " " + argument).strip()
                            + "' needs confirmation; nothing was changed",
                    "this command " + danger + ", and there is no terminal to ask for confirmation",
                    "see what it would do with --dry-run",
                    "add --yes if you are sure");
        }
    }

    /** Prints what a dangerous change will do. On a terminal, the operator must then type the given word. */
    public final boolean confirmedDanger(String title, String word) {
        program().note(title);
        return !program().asks()
                || agreed(answerTo("to confirm, type " + word + ": ").equals(word));
    }

    /** Refuses a change if no reason was given. */
    public final void requireReason(String what) {
        if (program().reason().isBlank()) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "'" + spec().qualifiedName() + "' needs a reason; nothing was changed",
                    "the events must record " + what,
                    "add --reason TEXT");
        }
    }

    /** Returns the lines for a change that had these effects. */
    public static List<String> told(List<String> effects) {
        return effects.isEmpty() ? List.of("no change was needed") : effects;
    }

    public final <T extends Message> ExitCode dryRun(String title, T answer) {
        print(answer, withEffects("would be done: " + title, answer));
        program().note("nothing was changed; run it without --dry-run to apply the changes");
        return ExitCode.DONE;
    }

    /** Prints the operation that a response has begun, optionally after waiting for its end. */
    public final ExitCode follow(ClusterClient client, Message answer, boolean wait) {
        OperationRecord started =
                part(answer, "operation", OperationRecord.class).orElse(OperationRecord.getDefaultInstance());
        if (!wait || started.getId().isEmpty()) {
            String state = started.getId().isEmpty()
                    ? "done"
                    : StateLabels.title(started) + ": " + StateLabels.of(started.getState()) + ", operation "
                            + started.getId();
            print(answer, List.of(state));
            if (!started.getId().isEmpty()) {
                program().note("watch it: drover op watch " + started.getId());
            }
            return ExitCode.DONE;
        }
        return printEnd(answer, new OperationProgress(program(), client).untilEnd(started.getId()));
    }

    /** Prints a response with its operation as that has ended, and returns the exit code for that end. */
    public final ExitCode printEnd(Message answer, OperationRecord ended) {
        Printer printer = program().printer();
        Message last = answer.toBuilder()
                .setField(answer.getDescriptorForType().findFieldByName("operation"), ended)
                .build();
        printer.print(() -> ProtoJson.tree(last), () -> OperationView.steps(ended, printer.colours()));
        return OperationProgress.verdict(program(), ended);
    }

    /** Prints the response for programs, or the lines for people. */
    public final void print(Message answer, List<String> lines) {
        if (isStep) {
            program().inLocalTime(lines).forEach(program()::note);
        } else {
            program()
                    .printer()
                    .print(() -> ProtoJson.tree(answer), () -> program().inLocalTime(lines));
        }
    }

    /** Runs another command first, with its own questions. What it prints is no part of this command's result. */
    protected final ExitCode runAsStep(WriteCommand step, ClusterClient client) {
        adopt(step);
        step.isStep = true;
        return step.run(client);
    }

    public final boolean isDryRun() {
        return dryRun;
    }

    /** Makes one call with a new request ID. */
    public final <T> T write(
            ClusterClient client, BiFunction<ClusterServiceBlockingStub, RequestContext, T> call, boolean dry) {
        return write(client, call, dry, ClusterClient.WRITE_TRY);
    }

    public final <T> T write(
            ClusterClient client,
            BiFunction<ClusterServiceBlockingStub, RequestContext, T> call,
            boolean dry,
            Duration within) {
        return write(client, call, context(dry), within);
    }

    private static <T> T write(
            ClusterClient client,
            BiFunction<ClusterServiceBlockingStub, RequestContext, T> call,
            RequestContext context,
            Duration within) {
        Supplier<RequestContext> tries = ClusterClient.triesOf(context);
        return client.write(stub -> call.apply(stub, tries.get()), within);
    }

    /**
     * Shows a preview, and makes the change once the operator has confirmed it. If the cluster has changed meanwhile, it
     * shows the preview anew.
     *
     * @param show shows the preview, and returns its digest
     * @return empty if the operator declines
     */
    public final <T> Optional<T> onceConfirmed(Supplier<String> show, Function<RequestContext, T> change) {
        while (true) {
            String digest = show.get();
            if (!confirmed()) {
                return Optional.empty();
            }
            try {
                return Optional.of(change.apply(
                        context(false).toBuilder().setConfirmedPreview(digest).build()));
            } catch (CommandException e) {
                if (e.refusal() != RefusalCode.PREVIEW_OUTDATED) {
                    throw e;
                }
                program().note("nothing was changed: " + e.why());
            }
        }
    }

    /** Returns the digest that a preview has; empty if it has none. */
    public static String digestOf(Message preview) {
        return Optional.ofNullable(preview.getDescriptorForType().findFieldByName("preview"))
                .map(field -> (String) preview.getField(field))
                .orElse("");
    }

    /** Returns the lines that tell what a response foresees, with or without a plan. */
    public final List<String> previewOf(String title, Message answer) {
        return answer.getDescriptorForType().findFieldByName("plan") == null
                ? withEffects(title, answer)
                : foreseen(title, answer);
    }

    /** Returns whether a preview shows that the change would fail. */
    public static boolean isBlocked(Message answer) {
        return plan(answer).getBlockedCount() > 0
                || report(answer).filter(ReportView::isBlocked).isPresent();
    }

    /** Returns the operation that a response has begun, if any. */
    public static Optional<OperationRecord> operationOf(Message answer) {
        return part(answer, "operation", OperationRecord.class)
                .filter(operation -> !operation.getId().isEmpty());
    }

    /** Returns who asks and why, with a new request ID. */
    public final RequestContext context(boolean dry) {
        return RequestContext.newBuilder()
                .setActor(program().surroundings().account())
                .setReason(program().reason())
                .setDryRun(dry)
                .setRequestId(UUID.randomUUID().toString())
                .build();
    }
}
