package io.drover.hyperv.setup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScrubberTest {
    private final Scrubber scrubber = new Scrubber("hv1.corp.example");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Path        | \\\\HV1\\vms\\Web\\web.vhdx              | \\\\host-1\\name-2\\name-3\\name-3.vhdx
            Owner       | CORP\\J&#252;rgen, j\u00fcrgen@corp     | name-2\\name-3, name-3@name-2
            Message     | 10.1.2.3, fd00::1:2 (0x80070005)     | name-2, name-3 (0x80070005)
            Name        | B7E6F6E0-0C5C-4C8B-9C3D-0123456789AB | B7E6F6E0-0C5C-4C8B-9C3D-0123456789AB
            Filter      | FROM Any WHERE Name='it\\'s mine'     | FROM Any WHERE Name='name-2\\'s name-3'
            Notes       | 4711                                 | text-2
            Notes       | <![CDATA[<Version>mine</Version>]]>  | text-2
            Notes       | &lt;INSTANCE CLASSNAME="mine"/&gt;   | text-2
            NewProperty | mine                                 | text-2
            NewProperty | 32768                                | 32768
            Version     | 10.0.20348                           | 10.0.20348
            RawData     | <c:Base64Binary>bQ==</c:Base64Binary> | <c:Base64Binary>AAAA</c:Base64Binary>
            """)
    void aValueIsTreatedAsItsFieldIsListed(String field, String value, String shown) {
        assertThat(scrubber.scrub(element(field, value))).isEqualTo(element(field, shown));
    }

    private static String element(String name, String text) {
        return "<p:" + name + ">" + text + "</p:" + name + ">";
    }

    @Test
    void onlyListedAttributesAreKept() {
        assertThat(scrubber.scrub("<f:Fault xmlns:f=\"urn:f\" Code=\"5\" Machine=\"hv1.corp\" new='a > b'/>"))
                .isEqualTo("<f:Fault xmlns:f=\"urn:f\" Code=\"5\" Machine=\"host-1.name-2\" new='text-3'/>");
    }

    @Test
    void anAnswerThatIsNotXmlIsReplaced() {
        assertThat(scrubber.scrub("mine <a href=mine><!-- mine --></b></b><p:Notes>mine"))
                .doesNotContain("mine");
    }
}
