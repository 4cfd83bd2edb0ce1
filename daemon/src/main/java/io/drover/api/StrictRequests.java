package io.drover.api;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.RequestContext;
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
 * operator meant to prevent. Also refuses an overlong reason, whichever service would log it.
 * Queries and the calls between agents stay lenient, so that versions can be mixed.
 */
public final class StrictRequests implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean isRefused;

            @Override
            public void onMessage(Q request) {
                try {
                    check(request);
                } catch (RequestException e) {
                    isRefused = true;
                    StatusRuntimeException refusal = ProblemTrailer.toStatus(e);
                    call.close(refusal.getStatus(), Objects.requireNonNull(refusal.getTrailers()));
                    return;
                }
                super.onMessage(request);
            }

            @Override
            public void onHalfClose() {
                if (!isRefused) {
                    super.onHalfClose();
                }
            }
        };
    }

    private static void check(Object request) {
        if (!(request instanceof Message message)) {
            return;
        }
        FieldDescriptor field = message.getDescriptorForType().findFieldByName("context");
        if (field != null && message.getField(field) instanceof RequestContext context) {
            var _ = RequestCodec.context(context);
            Optional<String> unknown = unknownParts(request).findFirst();
            if (unknown.isPresent()) {
                throw new RequestException(RequestError.of(
                        ErrorKind.REFUSED,
                        "nothing is changed",
                        "the agent is too old to understand " + unknown.get(),
                        "upgrade all nodes, or leave out the newer option"));
            }
        }
    }

    private static Stream<String> unknownParts(Object value) {
        return switch (value) {
            case Message message ->
                Stream.concat(
                        message.getUnknownFields().asMap().keySet().stream()
                                .map(number -> "field " + number + " of "
                                        + message.getDescriptorForType().getName()),
                        unknownParts(message.getAllFields().values()));
            case Collection<?> values -> values.stream().flatMap(StrictRequests::unknownParts);
            case EnumValueDescriptor constant
            when constant.getIndex() < 0 ->
                Stream.of("value " + constant.getNumber() + " of "
                        + constant.getType().getName());
            default -> Stream.empty();
        };
    }
}
