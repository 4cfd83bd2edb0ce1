package io.drover.api.access;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.drover.api.ProblemTrailer;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestError;
import io.drover.proto.v1.AccessServiceGrpc;
import io.drover.proto.v1.LeaseServiceGrpc;
import io.drover.proto.v1.MigrateRequest;
import io.drover.proto.v1.RenewRequest;
import io.drover.proto.v1.ReportRequest;
import io.drover.proto.v1.RequestContext;
import io.drover.tls.AccessRole;
import io.drover.tls.CertificateSubject;
import io.drover.tls.NodeTls;
import io.drover.tls.RevokedException;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes every gRPC call by the caller's certificate, and again for each message, so that a revocation also ends
 * streams. The certificate's name replaces whatever a person's request says about its sender. Thread-safe.
 */
public final class Authorization implements ServerInterceptor {
    /** The caller of the current call; empty if the call needs no certificate. */
    public static final Context.Key<Optional<CertificateSubject>> CALLER =
            Context.keyWithDefault("caller", Optional.empty());

    /** The certificate of that caller. */
    static final Context.Key<Optional<X509Certificate>> CERTIFICATE =
            Context.keyWithDefault("certificate", Optional.empty());

    private final NodeTls tls;

    public Authorization(NodeTls tls) {
        this.tls = tls;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        MethodDescriptor<Q, R> method = call.getMethodDescriptor();
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        // While a cluster is being closed, plain callers keep what they had, but must not obtain keys.
        boolean isExempt = session == null
                ? tls.mode().acceptsPlain() && !AccessServiceGrpc.SERVICE_NAME.equals(method.getServiceName())
                : MethodRoles.takesToken(method);
        if (isExempt) {
            return next.startCall(call, headers);
        }
        try {
            X509Certificate certificate = certificateOf(session);
            CertificateSubject caller = authorize(certificate, method);
            AuthorizedCall<Q, R> authorized = new AuthorizedCall<>(call, certificate);
            Context context =
                    Context.current().withValues(CALLER, Optional.of(caller), CERTIFICATE, Optional.of(certificate));
            return authorized.listener(Contexts.interceptCall(context, authorized, headers, next), caller);
        } catch (StatusException e) {
            call.close(e.getStatus(), trailers(e));
            return new ServerCall.Listener<>() {};
        }
    }

    private static X509Certificate certificateOf(@Nullable SSLSession session) throws StatusException {
        Status missing = Status.UNAUTHENTICATED.withDescription("this call needs a certificate of the cluster");
        if (session == null) {
            throw missing.asException();
        }
        try {
            return (X509Certificate) session.getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException e) {
            throw missing.withCause(e).asException();
        }
    }

    private CertificateSubject authorize(X509Certificate certificate, MethodDescriptor<?, ?> method)
            throws StatusException {
        CertificateSubject caller;
        try {
            caller = identify(certificate, method);
        } catch (CertificateException e) {
            throw unauthenticated(e);
        }
        AccessRole needed =
                MethodRoles.of(method).orElseThrow(() -> denied("no role may call " + method.getFullMethodName()));
        if (!caller.role().includes(needed)) {
            throw denied(caller.name() + " has the role " + caller.role() + ", and this needs the role " + needed);
        }
        return caller;
    }

    /** An expiry locks out everything but the renewal of leases, so that it stops no VM. */
    private CertificateSubject identify(X509Certificate certificate, MethodDescriptor<?, ?> method)
            throws CertificateException {
        return isRenewal(method)
                ? tls.keys().identifyAtAnyDate(certificate)
                : tls.keys().identify(certificate);
    }

    private static boolean isRenewal(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName()
                .equals(LeaseServiceGrpc.getRenewMethod().getFullMethodName());
    }

    private static StatusException unauthenticated(CertificateException cause) {
        String what = String.valueOf(cause.getMessage());
        RefusalCode code = cause instanceof RevokedException ? RefusalCode.CERTIFICATE_REVOKED : RefusalCode.OTHER;
        return Status.UNAUTHENTICATED
                .withDescription(what)
                .asException(ProblemTrailer.trailers(RequestError.of(
                                ErrorKind.REFUSED,
                                what,
                                "",
                                "have an administrator issue new credentials: drover certs issue NAME --role ROLE")
                        .coded(code)));
    }

    private static Metadata trailers(StatusException refusal) {
        return Objects.requireNonNullElseGet(refusal.getTrailers(), Metadata::new);
    }

    private static StatusException denied(String why) {
        return Status.PERMISSION_DENIED.withDescription(why).asException();
    }

    /** An agent speaks only for its own node. It keeps the name in a person's request that it forwards. */
    @SuppressWarnings("unchecked") // a message's builder builds the same type
    private static <Q> Q attributed(Q request, CertificateSubject caller) throws StatusException {
        Optional<String> other = sendingNode(request).filter(node -> !node.equals(caller.name()));
        if (other.isPresent()) {
            throw denied(caller.name() + " may not act on behalf of node " + other.get());
        }
        if (caller.role() != AccessRole.AGENT && request instanceof Message message) {
            FieldDescriptor field = message.getDescriptorForType().findFieldByName("context");
            if (field != null && message.getField(field) instanceof RequestContext context) {
                return (Q) message.toBuilder()
                        .setField(
                                field,
                                context.toBuilder().setActor(caller.name()).build())
                        .build();
            }
        }
        return request;
    }

    private static Optional<String> sendingNode(Object request) {
        return switch (request) {
            case ReportRequest report -> Optional.of(report.getNode());
            case RenewRequest renewal -> Optional.of(renewal.getNode());
            case MigrateRequest move
            when move.hasOffer() -> Optional.of(move.getOffer().getSource());
            default -> Optional.empty();
        };
    }

    /** A call that may be closed here while its service still uses it. The service then sees a cancellation. */
    private final class AuthorizedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
        private final X509Certificate certificate;
        private boolean isClosed;
        private volatile boolean isDenied;

        AuthorizedCall(ServerCall<Q, R> call, X509Certificate certificate) {
            super(call);
            this.certificate = certificate;
        }

        @Override
        public synchronized void sendHeaders(Metadata headers) {
            if (!isClosed) {
                super.sendHeaders(headers);
            }
        }

        @Override
        public synchronized void sendMessage(R message) {
            try {
                requireValid();
                if (!isClosed) {
                    super.sendMessage(message);
                }
            } catch (StatusException e) {
                deny(e);
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (!isClosed) {
                isClosed = true;
                super.close(status, trailers);
            }
        }

        private void requireValid() throws StatusException {
            try {
                if (!isRenewal(getMethodDescriptor())) {
                    tls.keys().requireValid(certificate);
                }
            } catch (CertificateException e) {
                throw unauthenticated(e);
            }
        }

        private void deny(StatusException why) {
            isDenied = true;
            close(why.getStatus(), trailers(why));
        }

        ServerCall.Listener<Q> listener(ServerCall.Listener<Q> service, CertificateSubject caller) {
            return new SimpleForwardingServerCallListener<>(service) {
                @Override
                public void onMessage(Q request) {
                    try {
                        requireValid();
                        super.onMessage(attributed(request, caller));
                    } catch (StatusException e) {
                        deny(e);
                    }
                }

                @Override
                public void onComplete() {
                    if (isDenied) {
                        super.onCancel();
                    } else {
                        super.onComplete();
                    }
                }
            };
        }
    }
}
