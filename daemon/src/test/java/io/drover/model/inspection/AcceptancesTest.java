package io.drover.model.inspection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcceptancesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            not_clustered:test1            | TEST1      | true
            not_clustered:test1            | test10     | false
            not_an_owner:test1             | test1      | false
            not_clustered:test*            | test10     | true
            not_clustered:t*t*1            | test1      | true
            not_clustered:te*est           | test       | false
            not_clustered:a.c              | abc        | false
            not_clustered:SQL #2           | SQL #2     | true
            not_clustered:SQL #2           | SQL        | false
            not_clustered : D:a # a reason | D:a        | true
            not_clustered:Bu\u0308ro       | B\u00fcro  | true
            """)
    void anEntryAcceptsOnlyItsKindAndName(String line, String name, boolean isAccepted) {
        assertThat(Acceptances.parse(line).accepting("not_clustered", List.of(name)))
                .hasSize(isAccepted ? 1 : 0);
    }

    @Test
    void aFindingAboutSeveralNamesNeedsThemAll() {
        Acceptances one = Acceptances.parse("not_live:a");

        assertThat(one.accepting("not_live", List.of("a", "b"))).isEmpty();
        assertThat(one.and(Acceptances.parse("not_live:b").entries()).accepting("not_live", List.of("a", "b")))
                .hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            sql1                 | expected: KIND:NAME
            not_an_owner:        | expected: KIND:NAME
            not_an_owner: # why  | expected: KIND:NAME
            not_an_ownr:sql1     | did you mean 'not_an_owner'?
            """)
    void aLineThatIsNoEntryIsNamed(String line, String why) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Acceptances.parse("# agreed\n\n" + line))
                .withMessageContainingAll("line 3: ", why);
    }
}
