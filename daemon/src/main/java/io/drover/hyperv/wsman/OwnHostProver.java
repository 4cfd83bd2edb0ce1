package io.drover.hyperv.wsman;

import io.drover.platform.polling.Deadline;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * Logs in to the WinRM of this very host as the account of this process. Windows recognizes such a call within NTLM,
 * and passes the caller's identity on without a password or a domain controller.
 */
final class OwnHostProver implements Prover {
    private final SecurityLibrary library;
    private final String service;

    OwnHostProver(SecurityLibrary library, String host) {
        this.library = library;
        this.service = "HTTP/" + host;
    }

    @Override
    public boolean needsChallenge() {
        return true;
    }

    @Override
    public Proof begin(Optional<X509Certificate> certificate, Deadline deadline) {
        SspiProof proof = SspiProof.ofNtlm(library, service);
        return new Proof() {
            @Override
            public String authorization() {
                return proof.authorization();
            }

            @Override
            public void answer(byte[] challenge, Optional<X509Certificate> shown) {
                proof.answer(challenge, shown);
            }

            /* The host may have closed the connection that its challenge was for. */
            @Override
            public boolean isOutdated(Optional<X509Certificate> shown) {
                return true;
            }

            @Override
            public void close() {
                proof.close();
            }
        };
    }
}
