package io.drover.model.problem;

import java.util.List;

/**
 * The error of a request. Programs go by its kind and code; the rest is written for an operator.
 *
 * @param what what happened, naming the object and the value
 * @param remedies what to do about it, best first
 */
public record RequestError(ErrorKind kind, RefusalCode code, String what, String why, List<String> remedies) {
    public RequestError {
        remedies = List.copyOf(remedies);
    }

    public RequestError(ErrorKind kind, String what, String why, List<String> remedies) {
        this(kind, RefusalCode.OTHER, what, why, remedies);
    }

    public static RequestError of(ErrorKind kind, String what, String why, String... remedies) {
        return new RequestError(kind, what, why, List.of(remedies));
    }

    public RequestError coded(RefusalCode code) {
        return new RequestError(kind, code, what, why, remedies);
    }
}
