package io.drover.model.problem;

import io.drover.model.remedy.Remedy;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.stream.Stream;

/**
 * The error of a request. Programs go by its kind and code; the rest is written for an operator.
 *
 * @param what what happened, naming the object and the value
 * @param remedies what to do about it, best first
 */
@RecordBuilder
public record RequestError(ErrorKind kind, RefusalCode code, String what, String why, List<Remedy> remedies)
        implements RequestErrorBuilder.With {
    public RequestError {
        remedies = remedies.stream().filter(remedy -> !remedy.isEmpty()).toList();
    }

    public RequestError(ErrorKind kind, String what, String why, List<Remedy> remedies) {
        this(kind, RefusalCode.OTHER, what, why, remedies);
    }

    public static RequestError of(ErrorKind kind, String what, String why, String... remedies) {
        return new RequestError(
                kind, what, why, Stream.of(remedies).map(Remedy::of).toList());
    }

    public static RequestError of(ErrorKind kind, String what, String why, Remedy best, Remedy... others) {
        return new RequestError(
                kind,
                what,
                why,
                Stream.concat(Stream.of(best), Stream.of(others)).toList());
    }

    public RequestError coded(RefusalCode code) {
        return withCode(code);
    }
}
