package io.drover.api;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.drover.proto.v1.RequestContext;
import java.util.Optional;

/** Reads and replaces the field {@code context}, which every message has that asks for a change. Pure. */
final class RequestContexts {
    private RequestContexts() {}

    static RequestContext of(Object request) {
        return (RequestContext) ((Message) request).getField(field(request));
    }

    @SuppressWarnings("unchecked") // a message's builder builds its own type
    static <Q> Q with(Q request, RequestContext context) {
        return (Q) ((Message) request)
                .toBuilder().setField(field(request), context).build();
    }

    /** Returns what all tries of a request have in common. It is a digest, because a request may hold a secret. */
    static HashCode identity(Object request) {
        Message.Builder same = ((Message)
                        with(request, of(request).toBuilder().clearRetryAfter().build()))
                .toBuilder();
        Optional.ofNullable(same.getDescriptorForType().findFieldByName("skip")).ifPresent(same::clearField);
        // The text form, unlike the bytes, has the entries of a map in order.
        return Hashing.sha256()
                .hashUnencodedChars(same.getDescriptorForType().getName()
                        + TextFormat.printer().printToString(same));
    }

    private static FieldDescriptor field(Object request) {
        return ((Message) request).getDescriptorForType().findFieldByName("context");
    }
}
