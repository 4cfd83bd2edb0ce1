package io.drover.tls;

/** A node's loaded keys, and how strictly it uses them. */
public record NodeTls(TlsFolder folder, TlsKeys keys, TlsMode mode) {}
