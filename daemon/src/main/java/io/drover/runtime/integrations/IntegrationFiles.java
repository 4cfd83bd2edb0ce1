package io.drover.runtime.integrations;

import com.google.protobuf.TextFormat;
import io.drover.codec.IntegrationCodec;
import io.drover.config.AgentConfig;
import io.drover.config.IntegrationReader;
import io.drover.config.TlsConfig;
import io.drover.model.settings.Integration;
import io.drover.model.settings.Integrations;
import io.drover.platform.files.PrivateFiles;
import io.drover.platform.files.SmallFiles;
import io.drover.proto.v1.ClusterSettingsRecord;
import io.drover.tls.SecretKeys;
import io.drover.tls.TlsFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What a node keeps on disk to use the integrations, also after a restart without ZooKeeper. Methods block. Thread-safe.
 *
 * @param folder has the last known integrations, and their CA certificates
 */
public record IntegrationFiles(Path folder, SecretKeys keys) {
    private static final String COPY = "last-known";

    public static IntegrationFiles of(AgentConfig config) {
        Path folder = config.dataDirectory().resolve("integrations");
        return new IntegrationFiles(
                folder,
                new SecretKeys(config.tls()
                        .map(TlsConfig::folder)
                        .orElse(new TlsFolder(folder))
                        .secretKeys()));
    }

    /** Returns none if the copy is missing or damaged. */
    Integrations lastKnown() {
        try {
            return IntegrationCodec.fromProto(
                    TextFormat.parse(SmallFiles.text(folder.resolve(COPY)), ClusterSettingsRecord.class)
                            .getIntegrationsList());
        } catch (IOException | IllegalArgumentException e) {
            return Integrations.NONE;
        }
    }

    void keep(Integrations integrations) throws IOException {
        write(
                COPY,
                TextFormat.printer()
                        .printToString(ClusterSettingsRecord.newBuilder()
                                .addAllIntegrations(IntegrationCodec.toProto(integrations))));
    }

    /** Throws like {@link SecretKeys#decrypt}. */
    Map<String, String> secretsOf(Integration integration) throws IOException {
        return integration.secretNames().isEmpty()
                ? Map.of()
                : keys.decrypt(integration.encryptedSecrets(), integration.binding());
    }

    OpenIntegration open(Integration integration, Map<String, String> secrets) throws IOException {
        String ca = integration.values().get("ca");
        Optional<Path> caFile = ca == null
                ? Optional.empty()
                : Optional.of(write(UUID.nameUUIDFromBytes(ca.getBytes(StandardCharsets.UTF_8)) + ".pem", ca));
        return new OpenIntegration(new IntegrationReader(integration, caFile), secrets);
    }

    private Path write(String name, String text) throws IOException {
        PrivateFiles.createFolder(folder);
        PrivateFiles.write(folder.resolve(name), text);
        return folder.resolve(name);
    }
}
