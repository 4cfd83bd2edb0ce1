package io.drover.model;

import java.util.List;

/**
 * An error written for an operator.
 *
 * @param what what happened, naming the object and the value
 * @param remedies what to do about it, best first
 */
public record RequestError(ErrorKind kind, String what, String why, List<String> remedies) {
    public RequestError {
        remedies = List.copyOf(remedies);
    }

    public static RequestError of(ErrorKind kind, String what, String why, String... remedies) {
        return new RequestError(kind, what, why, List.of(remedies));
    }
}
