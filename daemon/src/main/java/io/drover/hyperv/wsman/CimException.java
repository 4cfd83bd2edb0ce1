package io.drover.hyperv.wsman;

import io.drover.platform.remote.RemoteText;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Signals that a call got no answer or a fault. The kind is derived from protocol codes and names, never from the
 * host's localized text, which is kept in {@link #evidence} for display.
 */
@SuppressWarnings("serial") // Never serialized: its state is local to this process.
public final class CimException extends RuntimeException {
    /** The failure categories a caller may want to act on. */
    public enum Kind {
        /** The caller is authenticated but not allowed to do this. */
        ACCESS_DENIED,
        /** Authentication failed: HTTP 401 or a rejected credential. */
        UNAUTHORIZED,
        /** The host takes no login of this kind, so no credentials were sent. */
        LOGIN_NOT_OFFERED,
        /** The keys do not match the class. */
        INVALID_SELECTORS,
        /** The call timed out, either locally or on the host. */
        TIMED_OUT,
        /** The host parsed the request, but it did not match the method. */
        SCHEMA_VALIDATION,
        /** The object does not exist, or no longer does. */
        NOT_FOUND,
        /** The namespace or class does not exist, for example on a host without Hyper-V. */
        INVALID_NAMESPACE,
        /** The caller has exceeded a quota on the host. */
        QUOTA_LIMIT,
        /** A request or an answer is larger than the host's or the call's limit. */
        ENCODING_LIMIT,
        /** The host dropped the enumeration because it was idle too long or the service restarted. */
        ENUMERATION_EXPIRED,
        /** The host had an internal or unclassified error; see the codes. */
        INTERNAL_ERROR,
        /** The connection could not be made or broke. */
        TRANSPORT,
        /** TLS negotiation failed, or the host's identity is wrong. */
        TLS,
        /** The response violates the protocol or exceeds this client's size limit. */
        PROTOCOL,
        /** No connection became free in time. */
        BUSY,
        /** The thread was interrupted, or the session closed. */
        CANCELLED,
        /** Kerberos: no ticket, and nothing to get one with. */
        KERBEROS_NO_CREDENTIALS,
        /** Kerberos: the key or password does not match the KDC's. */
        KERBEROS_WRONG_KEY,
        /** Kerberos: the ticket has expired. */
        KERBEROS_TICKET_EXPIRED,
        /** Kerberos: the KDC does not know the service {@code HTTP/<host>}, or the host does not have its key. */
        KERBEROS_WRONG_SERVICE,
        /** Kerberos: the clock skew between two machines is too large. */
        KERBEROS_CLOCK_SKEW,
        /** Kerberos: no KDC answers. */
        KERBEROS_KDC_UNREACHABLE,
        /** Kerberos: anything else; see the code. */
        KERBEROS_OTHER
    }

    private final Kind kind;
    private final boolean outcomeUnknown;
    private final OptionalLong wsmanCode;
    private final OptionalLong wmiCode;
    private final OptionalLong kerberosCode;
    private final Optional<String> evidence;
    private final Optional<String> remedy;

    private CimException(Builder builder, String message) {
        super(message, builder.cause);
        this.kind = builder.kind;
        this.outcomeUnknown = builder.outcomeUnknown;
        this.wsmanCode = builder.wsmanCode;
        this.wmiCode = builder.wmiCode;
        this.kerberosCode = builder.kerberosCode;
        this.evidence = builder.evidence;
        this.remedy = builder.remedy;
    }

    private CimException(CimException known) {
        super(known.getMessage(), known);
        this.kind = known.kind;
        this.outcomeUnknown = true;
        this.wsmanCode = known.wsmanCode;
        this.wmiCode = known.wmiCode;
        this.kerberosCode = known.kerberosCode;
        this.evidence = known.evidence;
        this.remedy = known.remedy;
    }

    public Kind kind() {
        return kind;
    }

    /**
     * Returns whether the host may have carried out the request without confirming it, because all or part of it was
     * sent. False means that this call definitely had no effect. Only relevant to {@link CimSession#invoke}.
     */
    public boolean isOutcomeUnknown() {
        return outcomeUnknown;
    }

    /** Returns the unsigned {@code f:WSManFault} code, such as 2150858778. */
    public OptionalLong wsmanCode() {
        return wsmanCode;
    }

    /** Returns the unsigned WMI HRESULT, such as 0x80041002. */
    public OptionalLong wmiCode() {
        return wmiCode;
    }

    /** Returns the Kerberos error code (RFC 4120, section 7.5.9), such as 37. */
    public OptionalLong kerberosCode() {
        return kerberosCode;
    }

    /** Returns the host's message, shortened and possibly localized. For display only. */
    public Optional<String> evidence() {
        return evidence;
    }

    /** Returns advice for an administrator. */
    public Optional<String> remedy() {
        return remedy;
    }

    /** Starts building a failure, for implementations of {@link CimSession} and for tests. */
    public static Builder of(Kind kind, String what) {
        return new Builder(kind, what);
    }

    /** Returns this failure marked as possibly carried out. */
    CimException withOutcomeUnknown() {
        return outcomeUnknown ? this : new CimException(this);
    }

    static CimException protocol(String what) {
        return of(Kind.PROTOCOL, what).build();
    }

    /** Collects the details of a failure. */
    public static final class Builder {
        private final Kind kind;
        private final String what;
        private boolean outcomeUnknown;
        private OptionalLong wsmanCode = OptionalLong.empty();
        private OptionalLong wmiCode = OptionalLong.empty();
        private OptionalLong kerberosCode = OptionalLong.empty();
        private Optional<String> evidence = Optional.empty();
        private Optional<String> remedy = Optional.empty();
        private @Nullable Throwable cause;

        private Builder(Kind kind, String what) {
            this.kind = kind;
            this.what = what;
        }

        /** See {@link CimException#isOutcomeUnknown}. */
        public Builder outcomeUnknown(boolean unknown) {
            outcomeUnknown = unknown;
            return this;
        }

        /** See {@link CimException#wsmanCode}. */
        public Builder wsmanCode(long code) {
            wsmanCode = OptionalLong.of(code);
            return this;
        }

        /** See {@link CimException#wmiCode}. */
        public Builder wmiCode(long code) {
            wmiCode = OptionalLong.of(code);
            return this;
        }

        /** See {@link CimException#kerberosCode}. */
        public Builder kerberosCode(long code) {
            kerberosCode = OptionalLong.of(code);
            return this;
        }

        /** See {@link CimException#evidence}. */
        public Builder evidence(String text) {
            evidence = Optional.of(RemoteText.of(text)).filter(each -> !each.isEmpty());
            return this;
        }

        /** See {@link CimException#remedy}. */
        public Builder remedy(String text) {
            remedy = Optional.of(text);
            return this;
        }

        public Builder cause(Throwable failure) {
            cause = failure;
            return this;
        }

        /** Builds the exception, with all details in a one-line message. */
        public CimException build() {
            StringBuilder message = new StringBuilder(what);
            wsmanCode.ifPresent(code -> message.append("; WS-Management code ").append(code));
            wmiCode.ifPresent(code -> message.append("; WMI code 0x").append(Long.toHexString(code)));
            kerberosCode.ifPresent(code -> message.append("; Kerberos code ").append(code));
            evidence.ifPresent(text -> message.append("; the host says: ").append(text));
            remedy.ifPresent(text -> message.append(" (").append(text).append(')'));
            return new CimException(this, message.toString());
        }
    }
}
