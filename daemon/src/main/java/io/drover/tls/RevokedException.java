package io.drover.tls;

import java.security.cert.CertificateException;

/** A certificate is on the cluster's list of revoked ones. */
public final class RevokedException extends CertificateException {
    private static final long serialVersionUID = 1L;

    RevokedException(String holder) {
        super("the certificate of " + holder + " is revoked");
    }
}
