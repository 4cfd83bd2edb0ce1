package io.drover.api.http;

import io.drover.api.access.Logins;
import io.drover.tls.TlsKeys;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;

/**
 * What a closed page needs to tell who asks.
 *
 * @param keys checks client certificates
 * @param tls the context of the page's port
 * @param restrictToken makes a join token valid only while a condition holds
 */
public record PageAccess(
        TlsKeys keys, SSLContext tls, Logins logins, BiConsumer<String, BooleanSupplier> restrictToken) {}
