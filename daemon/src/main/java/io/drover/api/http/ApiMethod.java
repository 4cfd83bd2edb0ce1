package io.drover.api.http;

import com.google.protobuf.Message;
import io.drover.api.access.MethodRoles;
import io.drover.platform.json.JsonMessages;
import io.drover.platform.messages.SettingFields;
import io.drover.proto.v1.AccessServiceGrpc;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.VmSpec;
import io.drover.tls.AccessRole;
import io.grpc.MethodDescriptor;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A gRPC method as HTTP offers it.
 *
 * @param name as in the proto file, such as {@code DrainNode}
 * @param role the least role that may call it
 */
record ApiMethod(String name, MethodDescriptor<Message, Message> grpc, AccessRole role) {
    static final String PREFIX = "/api/v1/";

    private static final VmSpec USUAL_VM = usualVm();

    /** Returns the methods of {@code ClusterService}, and those of {@code AccessService} that replace a host. */
    static List<ApiMethod> all() {
        return of(Stream.concat(
                ClusterServiceGrpc.getServiceDescriptor().getMethods().stream(),
                Stream.of(
                        AccessServiceGrpc.getListCertificatesMethod(),
                        AccessServiceGrpc.getRevokeCertificateMethod(),
                        AccessServiceGrpc.getCreateJoinTokenMethod())));
    }

    /** Returns those of {@code ClusterService} alone, because a caller without credentials must not obtain keys. */
    static List<ApiMethod> withoutTls() {
        return of(ClusterServiceGrpc.getServiceDescriptor().getMethods().stream());
    }

    @SuppressWarnings("unchecked") // generated stubs carry messages only
    private static List<ApiMethod> of(Stream<MethodDescriptor<?, ?>> methods) {
        return methods.map(method -> new ApiMethod(
                        Objects.requireNonNull(method.getBareMethodName()),
                        (MethodDescriptor<Message, Message>) method,
                        MethodRoles.of(method).orElseThrow()))
                .toList();
    }

    String path() {
        return PREFIX + name;
    }

    boolean isStream() {
        return !grpc.getType().serverSendsOneMessage();
    }

    Message emptyRequest() {
        return empty(grpc.getRequestMarshaller());
    }

    /**
     * Reads a request with the defaults of the command. Unlike gRPC, JSON shows that a 0 or a false was left out.
     *
     * @throws IllegalArgumentException if the text does not fit the request
     */
    Message.Builder request(byte[] json) {
        Message.Builder request = emptyRequest().toBuilder();
        JsonMessages.merge(json, request, USUAL_VM);
        return request;
    }

    private static VmSpec usualVm() {
        SettingFields fields = new SettingFields(io.drover.model.vm.VmSpec.SETTINGS, VmSpec.getDescriptor());
        VmSpec.Builder spec = VmSpec.newBuilder();
        fields.write(fields.defaults(), spec);
        return spec.build();
    }

    Message emptyAnswer() {
        return empty(grpc.getResponseMarshaller());
    }

    private static Message empty(MethodDescriptor.Marshaller<Message> marshaller) {
        return marshaller.parse(InputStream.nullInputStream());
    }
}
