package io.drover.hyperv.wsman;

import com.sun.jna.Pointer;
import com.sun.jna.platform.win32.Sspi;
import com.sun.jna.platform.win32.SspiUtil.ManagedSecBufferDesc;
import com.sun.jna.ptr.IntByReference;
import io.drover.hyperv.wsman.CimException.Kind;
import java.lang.ref.Reference;
import java.net.http.HttpHeaders;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One login's tokens from Windows. Unlike the JDK's bridge to Windows, it
 * carries a channel binding and keeps Windows' reason for a failure. Used by one thread at a time.
 */
final class SspiProof implements Prover.Proof {
    private static final int CHANNEL_BINDINGS = 14;
    private static final int SEALING = Sspi.ISC_REQ_MUTUAL_AUTH
            | Sspi.ISC_REQ_CONFIDENTIALITY
            | Sspi.ISC_REQ_INTEGRITY
            | Sspi.ISC_REQ_REPLAY_DETECT
            | Sspi.ISC_REQ_SEQUENCE_DETECT;
    private static final int LOGON_DENIED = 0x8009030C;
    private static final String NEGOTIATE = "Negotiate";
    private static final int DONE = 0;
    private static final int CONTINUE_NEEDED = 0x00090312;

    /** An account in many groups has a large ticket. Windows allows 48,000 bytes by default. */
    private static final int TOKEN_BYTES_MAX = 65_535;

    private static final Map<Integer, Kind> KINDS = Map.of(
            0x80090303, Kind.KERBEROS_WRONG_SERVICE, // SEC_E_TARGET_UNKNOWN
            0x8009030E, Kind.KERBEROS_NO_CREDENTIALS, // SEC_E_NO_CREDENTIALS
            0x80090311, Kind.KERBEROS_KDC_UNREACHABLE, // SEC_E_NO_AUTHENTICATING_AUTHORITY
            0x80090322, Kind.KERBEROS_WRONG_SERVICE, // SEC_E_WRONG_PRINCIPAL
            0x80090324, Kind.KERBEROS_CLOCK_SKEW); // SEC_E_TIME_SKEW

    private final SecurityLibrary library;
    private final String service;
    private final String securityPackage;
    private final int requirements;
    private final Sspi.CredHandle credentials = new Sspi.CredHandle();
    private final Sspi.CtxtHandle context = new Sspi.CtxtHandle();
    private Optional<X509Certificate> certificate;
    private String token = "";
    private boolean isEstablished;

    private SspiProof(
            SecurityLibrary library,
            String service,
            String securityPackage,
            int requirements,
            Optional<X509Certificate> certificate) {
        this.library = library;
        this.service = service;
        this.securityPackage = securityPackage;
        this.requirements = requirements;
        this.certificate = certificate;
    }

    /**
     * Asks Windows for a Kerberos token. Blocks while Windows asks a domain controller.
     *
     * @param service such as {@code HTTP/hv1.corp.example}
     * @param certificate the host's, if it is known yet
     * @throws CimException if Windows gives none
     */
    static SspiProof of(
            SecurityLibrary library, String service, boolean isMutual, Optional<X509Certificate> certificate) {
        // Not Negotiate, which would choose NTLM for the host's own name.
        return begin(
                new SspiProof(library, service, "Kerberos", isMutual ? Sspi.ISC_REQ_MUTUAL_AUTH : 0, certificate),
                null);
    }

    /** As {@link #of}, for a login that encrypts messages. */
    static SspiProof ofSealingKerberos(SecurityLibrary library, String service) {
        return begin(new SspiProof(library, service, "Kerberos", SEALING, Optional.empty()), null);
    }

    /** Returns the first token of a login that encrypts messages, with Kerberos or NTLM as Windows chooses. */
    static SspiProof ofNegotiate(SecurityLibrary library, String service, WsmanAuthentication.Negotiate who) {
        SspiProof proof = new SspiProof(library, service, NEGOTIATE, SEALING, Optional.empty());
        if (who.account().isEmpty()) {
            return begin(proof, null);
        }
        String name = who.account().get().user();
        int divide = name.indexOf('\\');
        Sspi.SEC_WINNT_AUTH_IDENTITY identity = new Sspi.SEC_WINNT_AUTH_IDENTITY();
        identity.User = name.substring(divide + 1);
        // A dot would mean this machine. Without a domain, the host looks among its own accounts.
        identity.Domain = divide < 0 || name.startsWith(".\\") ? "" : name.substring(0, divide);
        identity.Password = who.account().get().password();
        identity.write();
        try {
            return begin(proof, identity.getPointer());
        } finally {
            Reference.reachabilityFence(identity);
        }
    }

    /** Returns the first message of NTLM. Only for this host itself, because another could relay the login. */
    static SspiProof ofNtlm(SecurityLibrary library, String service) {
        return begin(new SspiProof(library, service, "NTLM", 0, Optional.empty()), null);
    }

    private static SspiProof begin(SspiProof proof, @Nullable Pointer identity) {
        int status = proof.library.AcquireCredentialsHandle(
                null,
                proof.securityPackage,
                Sspi.SECPKG_CRED_OUTBOUND,
                null,
                identity,
                null,
                null,
                proof.credentials,
                new Sspi.TimeStamp());
        if (status != DONE) {
            throw proof.failure(status);
        }
        try {
            proof.token = Base64.getEncoder().encodeToString(proof.step(Optional.empty()));
            return proof;
        } catch (CimException e) {
            proof.close();
            throw e;
        }
    }

    /** Gives Windows the host's reply, if there is one yet, and returns what is to be sent. */
    private byte[] step(Optional<byte[]> reply) {
        List<Sspi.SecBuffer> given = new ArrayList<>();
        reply.ifPresent(bytes -> given.add(new Sspi.SecBuffer(Sspi.SECBUFFER_TOKEN, bytes)));
        certificate.map(TlsBinding::of).ifPresent(bytes -> given.add(new Sspi.SecBuffer(CHANNEL_BINDINGS, bytes)));
        ManagedSecBufferDesc output = new ManagedSecBufferDesc(Sspi.SECBUFFER_TOKEN, TOKEN_BYTES_MAX);
        int status;
        try {
            status = library.InitializeSecurityContext(
                    credentials,
                    reply.isPresent() ? context : null,
                    service,
                    requirements,
                    0,
                    Sspi.SECURITY_NATIVE_DREP,
                    given.isEmpty() ? null : describe(given),
                    0,
                    context,
                    output,
                    new IntByReference(),
                    new Sspi.TimeStamp());
        } finally {
            // The memory of the buffers would be freed with them.
            Reference.reachabilityFence(given);
        }
        if (status != DONE && status != CONTINUE_NEEDED) {
            throw failure(status);
        }
        isEstablished = status == DONE;
        Sspi.SecBuffer made = output.getBuffer(0);
        return made.cbBuffer == 0 ? new byte[0] : made.getBytes();
    }

    /** Returns a list for Windows that points into the memory of these buffers. */
    static ManagedSecBufferDesc describe(List<Sspi.SecBuffer> buffers) {
        ManagedSecBufferDesc all = new ManagedSecBufferDesc(buffers.size());
        for (int i = 0; i < buffers.size(); i++) {
            Sspi.SecBuffer place = all.getBuffer(i);
            place.BufferType = buffers.get(i).BufferType;
            place.cbBuffer = buffers.get(i).cbBuffer;
            place.pvBuffer = buffers.get(i).pvBuffer;
        }
        return all;
    }

    private CimException failure(int status) {
        if (!securityPackage.equals(NEGOTIATE) || KINDS.containsKey(status)) {
            return KerberosFailures.ofWindows(KINDS.getOrDefault(status, Kind.KERBEROS_OTHER), service, text(status));
        }
        String what = "the login for " + service + ": Windows says " + text(status);
        return status == LOGON_DENIED
                ? CimException.of(Kind.UNAUTHORIZED, what + ", a wrong name or password, or a locked account")
                        .build()
                : CimException.of(Kind.KERBEROS_OTHER, what)
                        .remedy("certutil -error explains that code")
                        .build();
    }

    static String text(int status) {
        return String.format(Locale.ROOT, "0x%08X", status);
    }

    @Override
    public String authorization() {
        return "Negotiate " + token;
    }

    @Override
    public void answer(byte[] challenge, Optional<X509Certificate> shown) {
        certificate = shown;
        token = Base64.getEncoder().encodeToString(step(Optional.of(challenge)));
    }

    @Override
    public boolean proceed(byte[] reply) {
        if (isEstablished || reply.length == 0) {
            return false;
        }
        answer(reply, Optional.empty());
        return !token.isEmpty();
    }

    @Override
    public Optional<Seal> seal() {
        return isEstablished ? Optional.of(new SspiSeal(library, context)) : Optional.empty();
    }

    @Override
    public boolean isOutdated(Optional<X509Certificate> shown) {
        return !shown.equals(certificate);
    }

    @Override
    public void check(int status, HttpHeaders headers) {
        Optional<byte[]> reply = Prover.token(headers);
        try {
            if (reply.isPresent() && !isEstablished) {
                var _ = step(reply);
            }
        } catch (CimException e) {
            throw status == 401 ? e : e.withOutcomeUnknown();
        }
        if (Prover.requiresToken(status) && (requirements & Sspi.ISC_REQ_MUTUAL_AUTH) != 0 && !isEstablished) {
            throw KerberosFailures.unproven(service);
        }
    }

    @Override
    public void close() {
        if (!context.isNull()) {
            library.DeleteSecurityContext(context);
        }
        library.FreeCredentialsHandle(credentials);
    }
}
