package io.drover.fencing.redfish;

import io.drover.config.FencingConfig;
import io.drover.config.FencingConfig.Identity;
import io.drover.config.FencingConfig.Trust;
import io.drover.fencing.FencingDevice;
import io.drover.tls.SelfSigned;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Builds devices that talk to a {@link FakeRedfish}. */
final class RedfishClients {
    static final UUID ENROLLED = UUID.fromString("4c4c4544-0042-3510-8056-b7c04f4d4a32");

    private final FakeRedfish service;
    private final SelfSigned certificate;
    private final Supplier<Path> password;

    RedfishClients(FakeRedfish service, SelfSigned certificate, Supplier<Path> password) {
        this.service = service;
        this.certificate = certificate;
        this.password = password;
    }

    FencingDevice at(String path, Identity identity) {
        return device(service.url(), password.get(), trust(), Optional.of(path), identity);
    }

    FencingDevice searching(Identity identity) {
        return device(service.url(), password.get(), trust(), Optional.empty(), identity);
    }

    FencingDevice trusting(Trust trust) {
        return device(service.url(), trust);
    }

    FencingDevice device(URI url, Trust trust) {
        return device(url, password.get(), trust, Optional.empty(), identity());
    }

    FencingDevice device(URI url, Path passwordFile, Trust trust, Optional<String> path, Identity identity) {
        return new RedfishDevice(new FencingConfig.Redfish(
                1, Duration.ofSeconds(10), url, path, identity, FakeRedfish.USER, passwordFile, trust));
    }

    Identity identity() {
        return new Identity(Optional.of(ENROLLED), Optional.empty());
    }

    Trust trust() {
        try {
            return new Trust.CaFile(certificate.pem());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
