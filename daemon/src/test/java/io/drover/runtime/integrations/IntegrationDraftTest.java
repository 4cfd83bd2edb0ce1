package io.drover.runtime.integrations;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.config.IntegrationReader;
import io.drover.config.NotificationConfig.Email;
import io.drover.model.node.NodeHome;
import io.drover.model.settings.IntegrationType;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ordinary spellings are accepted, and stored in the form that release 0.6.0 reads too. */
class IntegrationDraftTest {
    @ParameterizedTest
    @CsvSource({
        "hv1-bmc, https://hv1-bmc",
        "10.0.0.5:8443, https://10.0.0.5:8443",
        "hv1-bmc.corp.example/redfish/v1/, https://hv1-bmc.corp.example",
        "HTTPS://[fd00::5]/redfish/v1, https://[fd00::5]"
    })
    void addressOfABmc(String typed, String stored) {
        assertThat(draft(IntegrationType.BMC, Map.of("url", typed), "secret").values)
                .containsEntry("url", stored);
    }

    @ParameterizedTest
    @CsvSource({
        "mail, starttls, '', mail:25",
        "mail, starttls, drover, mail:587",
        "smtp://mail/, tls, drover, mail:465",
        "mail:2525, tls, '', mail:2525",
        "[fd00::25], none, '', [fd00::25]:25"
    })
    void mailServer(String typed, String encryption, String user, String stored) {
        Map<String, String> values =
                Map.of("server", typed, "encryption", encryption, "user", user, "from", "a@b", "to", "c@d");

        assertThat(draft(IntegrationType.EMAIL, values, user).values).containsEntry("server", stored);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hv@corp.example | hv@corp.example",
                "<hv@corp.example> | hv@corp.example",
                "Drover <hv@corp.example> | Drover <hv@corp.example>",
                "\"Büro, Hyper-V\"<hv@corp.example> | Büro, Hyper-V <hv@corp.example>"
            })
    void sender(String typed, String sent) {
        IntegrationDraft draft = draft(IntegrationType.EMAIL, Map.of("server", "mail", "from", typed, "to", "c@d"), "");

        assertThat(draft.values).containsEntry("from", "hv@corp.example");
        Email email = (Email) new IntegrationReader(draft.integration(), Optional.empty())
                .target()
                .route();
        assertThat(email.from()).isEqualTo(sent);
    }

    private static IntegrationDraft draft(IntegrationType type, Map<String, String> values, String password) {
        IntegrationDraft draft = new IntegrationDraft(type, "hv1", NodeHome.UNKNOWN);
        draft.change(values, Map.of("password", password));
        draft.complete();
        return draft;
    }
}
