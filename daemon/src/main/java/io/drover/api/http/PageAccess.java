package io.drover.api.http;

import io.drover.api.access.Logins;
import io.drover.tls.TlsKeys;
import javax.net.ssl.SSLContext;

/**
 * What a closed page needs to tell who asks.
 *
 * @param keys checks client certificates
 * @param tls the context of the page's port
 */
public record PageAccess(TlsKeys keys, SSLContext tls, Logins logins) {}
