package io.drover.api;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Message;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses an operator's change that has a field or value from a newer version. Ignoring an option could do what the
 * operator meant to prevent. Queries and the calls between agents stay lenient, so that versions can be mixed.
 */
public final class StrictRequests implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean isRefused;

            @Override
            public void onMessage(Q request) {
                Optional<String> unknown =
                        isChange(request) ? unknownParts(request).findFirst() : Optional.empty();
                if (unknown.isEmpty()) {
                    super.onMessage(request);
                    return;
                }
                isRefused = true;
                StatusRuntimeException refusal = ProblemTrailer.toStatus(RequestError.of(
                        ErrorKind.REFUSED,
                        "nothing is changed",
                        "the agent is too old to understand " + unknown.get(),
                        "upgrade all nodes, or leave out the newer option"));
                call.close(refusal.getStatus(), Objects.requireNonNull(refusal.getTrailers()));
            }

            @Override
            public void onHalfClose() {
                if (!isRefused) {
                    super.onHalfClose();
                }
            }
        };
    }

    private static boolean isChange(Object request) {
        return request instanceof Message message
                && message.getDescriptorForType().findFieldByName("context") != null;
    }

    private static Stream<String> unknownParts(Object value) {
        if (value instanceof Message message) {
            return Stream.concat(
                    message.getUnknownFields().asMap().keySet().stream()
                            .map(number -> "field " + number + " of "
                                    + message.getDescriptorForType().getName()),
                    unknownParts(message.getAllFields().values()));
        } else if (value instanceof Collection<?> values) {
            return values.stream().flatMap(StrictRequests::unknownParts);
        } else if (value instanceof EnumValueDescriptor constant && constant.getIndex() < 0) {
            return Stream.of("value " + constant.getNumber() + " of "
                    + constant.getType().getName());
        }
        return Stream.empty();
    }
}
