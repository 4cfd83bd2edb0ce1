package io.drover.codec;

import io.drover.model.settings.Integration;
import io.drover.model.settings.IntegrationType;
import io.drover.model.settings.Integrations;
import io.drover.model.settings.TestedHost;
import io.drover.proto.v1.IntegrationRecord;
import java.util.List;
import java.util.Set;

/** Converts integrations to and from protobuf. Decoding throws {@link IllegalArgumentException} for an unknown type. */
public final class IntegrationCodec {
    private IntegrationCodec() {}

    public static List<IntegrationRecord> toProto(Integrations all) {
        return all.stream().map(IntegrationCodec::toProto).toList();
    }

    private static IntegrationRecord toProto(Integration integration) {
        return IntegrationRecord.newBuilder()
                .setType(integration.type().word())
                .setName(integration.name())
                .putAllValues(integration.values())
                .addAllSecretNames(integration.secretNames())
                .setEncryptedSecrets(integration.encryptedSecrets())
                .setHostFolder(integration.host().folder())
                .addAllHostCards(integration.host().cards())
                .build();
    }

    public static Integrations fromProto(List<IntegrationRecord> messages) {
        return Integrations.of(messages.stream().map(IntegrationCodec::fromProto));
    }

    public static Integration fromProto(IntegrationRecord message) {
        return new Integration(
                IntegrationType.named(message.getType()),
                message.getName(),
                message.getValuesMap(),
                Set.copyOf(message.getSecretNamesList()),
                message.getEncryptedSecrets(),
                new TestedHost(message.getHostFolder(), Set.copyOf(message.getHostCardsList())));
    }
}
