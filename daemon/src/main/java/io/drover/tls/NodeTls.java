package io.drover.tls;

/** A node's loaded keys, and how strictly it uses them. */
public record NodeTls(TlsKeys keys, TlsMode mode) {}
