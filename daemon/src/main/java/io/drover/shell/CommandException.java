package io.drover.shell;

import io.drover.model.Labelled;
import io.drover.model.problem.RefusalCode;
import io.drover.proto.v1.Problem;
import java.util.List;

/** Ends a command with an exit code and an error that says what happened, why, and what to do. */
public final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode code;
    private final RefusalCode refusal;
    private final String why;
    private final transient List<String> remedies;

    /**
     * Creates an error.
     *
     * @param what what happened, naming the object and the value
     * @param why the cause; empty if there is nothing to add
     * @param remedies what to do about it, best first
     */
    public CommandException(ExitCode code, String what, String why, List<String> remedies) {
        this(code, RefusalCode.OTHER, what, why, remedies);
    }

    private CommandException(ExitCode code, RefusalCode refusal, String what, String why, List<String> remedies) {
        super(what);
        this.code = code;
        this.refusal = refusal;
        this.why = why;
        this.remedies = List.copyOf(remedies);
    }

    public static CommandException of(ExitCode code, String what, String why, String... remedies) {
        return new CommandException(code, what, why, List.of(remedies));
    }

    /** Wraps a problem reported by an agent. */
    public static CommandException of(Problem problem) {
        RefusalCode refusal =
                Labelled.find(RefusalCode.class, problem.getCode()).orElse(RefusalCode.OTHER);
        return new CommandException(
                ExitCode.of(problem.getKind()),
                refusal,
                problem.getWhat(),
                problem.getWhy(),
                problem.getRemediesList());
    }

    public ExitCode code() {
        return code;
    }

    /** Why an agent refused the request. */
    public RefusalCode refusal() {
        return refusal;
    }

    /** Why it happened; empty if there is nothing to add. */
    public String why() {
        return why;
    }

    /** Returns the multi-line message for the operator. */
    public String text() {
        StringBuilder text = new StringBuilder("drover: ").append(getMessage());
        if (!why.isEmpty()) {
            text.append("\n  why:   ").append(why.replace("\n", "\n         "));
        }
        String label = "\n  to do: ";
        for (String remedy : remedies) {
            text.append(label).append(remedy);
            label = "\n         ";
        }
        return text.toString();
    }
}
