package io.drover.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotificationReaderTest {
    private static final String MAIL = "{name: a, type: email, server: 'm:25', from: a@b, ";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{name: a, type: webhook}                                | either url or urlFile",
                "{name: a, type: webhook, url: 'https://u:p@x/'}         | without a user",
                "{name: a, type: webhook, url: 'file:///x'}              | not an http or https URL",
                "{name: a, type: webhook, urlFile: u}, {name: A}         | appears twice",
                MAIL + "}                                                | names nobody",
                MAIL + "to: 'a@b, c@d'}                                  | not one plain e-mail address",
                MAIL + "to: a@b, user: u}                                | both user and passwordFile",
                MAIL + "to: a@b, password: p}                            | unknown key",
                MAIL + "to: a@b, user: u, passwordFile: p, encryption: none} | password in the clear"
            })
    void mistakeIsNamed(String targets, String complaint) {
        ConfigProblems problems = new ConfigProblems(Path.of("agent.yaml"));
        Section section = Section.root(YamlReader.read("targets: [" + targets + "]", problems), problems);
        var _ = new NotificationReader(Path.of(".")).read(section);

        assertThatThrownBy(problems::throwIfAny).hasMessageContaining(complaint);
    }
}
