package io.drover.coordination;

/** A node cannot join, because its name may belong to another agent. */
public final class NotAdmittedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Candidate.Entry.Refused refusal;

    public NotAdmittedException(Candidate.Entry.Refused refusal) {
        super(refusal.toString());
        this.refusal = refusal;
    }

    public Candidate.Entry.Refused refusal() {
        return refusal;
    }
}
