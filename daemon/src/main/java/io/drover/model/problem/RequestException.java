package io.drover.model.problem;

/** Carries a {@link RequestError} to the caller. */
public final class RequestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient RequestError problem;

    /** An exception whose message is the problem in one line. */
    public RequestException(RequestError problem) {
        super(problem.what() + ": " + problem.why());
        this.problem = problem;
    }

    /** What happened, why, and what to do. */
    public RequestError problem() {
        return problem;
    }
}
