package io.drover.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.drover.config.ConfigKeys;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.GetIncidentResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.IssueCertificateResponse;
import io.drover.proto.v1.ListEventsResponse;
import io.drover.proto.v1.MaintenanceRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Fails when a key of the configuration or a field of an answer is new, until bundle-fields.txt classifies it. */
class BundleFieldsTest {
    private static final String SOUNDS_SECRET = "(?i).*(password|secret|token|key|url|command|update|reboot)(File)?";

    @Test
    void everyKeyOfTheConfigurationIsClassified() {
        List<String> keys = ConfigKeys.all();

        assertThat(keys)
                .filteredOn(key -> kindOf(key).isEmpty())
                .as("missing in bundle-fields.txt")
                .isEmpty();
        assertThat(keys)
                .filteredOn(key -> kindOf(key).orElseThrow() == BundleFields.Kind.SECTION)
                .as("sections that ConfigKeys must open")
                .allMatch(section -> keys.stream().anyMatch(key -> key.startsWith(section + ".")));
    }

    private static Optional<BundleFields.Kind> kindOf(String key) {
        return BundleFields.kindOf(Stream.of(key.split("\\.", -1)).reduce(BundleFields.AGENT, BundleFields::pathOf));
    }

    @Test
    void noMarkerOfASecretOrUnknownKeyLeaves(@TempDir Path folder) {
        ObjectNode config = JsonNodeFactory.instance.objectNode().put("node", "hv1");
        List<String> markers = new ArrayList<>();
        Stream.concat(
                        ConfigKeys.all().stream().filter(key -> key.matches(SOUNDS_SECRET)),
                        Stream.of("novel", "tls.novel", "future.name", "fencing.nodes.hv2.options.novel"))
                .forEach(key -> {
                    String marker = "MARKER" + markers.size() + "x";
                    markers.add(marker);
                    String pointer = "/" + key.replace('.', '/');
                    int last = pointer.lastIndexOf('/');
                    if (kindOf(key).equals(Optional.of(BundleFields.Kind.COMMAND))) {
                        config.withArray(pointer).add("program").add(marker);
                    } else {
                        config.withObject(pointer.substring(0, last)).put(pointer.substring(last + 1), marker);
                    }
                });
        BundleSecrets secrets = new BundleSecrets();

        secrets.takeFrom(config, folder.resolve("agent.yaml"));

        assertThat(markers).hasSizeGreaterThan(15);
        assertThat(config.toString()).contains("hv1").doesNotContain("MARKER");
        assertThat(secrets.hiddenIn("a log repeats " + markers)).doesNotContain("MARKER");
    }

    @Test
    void everyTextOfTheAnswersIsClassified() {
        Set<FieldDescriptor> fields = new HashSet<>();
        Stream.of(
                        GetStatusResponse.getDescriptor(),
                        GetIncidentResponse.getDescriptor(),
                        ListEventsResponse.getDescriptor(),
                        GetConfigResponse.getDescriptor())
                .forEach(answer -> collect(answer, fields));

        assertThat(fields)
                .filteredOn(field -> BundleFields.kindOf(field).isEmpty())
                .as("missing in bundle-fields.txt")
                .isEmpty();
    }

    private static void collect(Descriptor type, Set<FieldDescriptor> fields) {
        for (FieldDescriptor field : type.getFields()) {
            if (fields.add(field) && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                collect(field.getMessageType(), fields);
            }
        }
    }

    @Test
    void anAnswerKeepsOnlyItsListedTexts() {
        GetConfigResponse listed = GetConfigResponse.newBuilder()
                .setMaintenance(MaintenanceRecord.newBuilder()
                        .setRevision(3)
                        .addDone("hv1")
                        .putFailed("hv2", "why"))
                .build();
        IssueCertificateResponse unlisted =
                IssueCertificateResponse.newBuilder().setCredentials("MARKER").build();

        assertThat(BundleFields.shownOf(listed)).isEqualTo(listed);
        assertThat(BundleFields.shownOf(unlisted).getCredentials()).isEmpty();
    }
}
