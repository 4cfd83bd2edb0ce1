package io.drover.model.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.Priority;
import java.util.List;
import org.apache.zookeeper.common.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WordsAndNamesTest {
    @ParameterizedTest
    @ValueSource(strings = {"no-auto-start", "noautostart", "NoAutoStart", "NO_AUTO_START", "No Auto Start"})
    void wordIsReadInAnySpelling(String text) {
        assertThat(Words.constant(text, Priority.values())).isEqualTo(Priority.NO_AUTO_START);
    }

    @ParameterizedTest
    @CsvSource({"true,true", "True,true", "YES,true", "on,true", "$True,true", "FALSE,false", "No,false", "off,false"})
    void truthIsRead(String text, boolean expected) {
        assertThat(Words.truth(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "NODE1, node1",
        "node1.example.com, node1",
        "Node1.Example.COM., node1",
        "hv2, HV2.example.com",
        "hv2.EXAMPLE.com, HV2.example.com",
        "twin, twin",
        "TWIN, TWIN",
        "Twin,",
        "hv2.example.org,",
        "node1.2,",
        "node11,"
    })
    void nodeIsFoundUnlessThereIsDoubt(String typed, String expected) {
        assertThat(NameMatch.ofNode(typed, List.of("node1", "HV2.example.com", "twin", "TWIN"))
                        .orElse(null))
                .isEqualTo(expected);
    }

    @Test
    void domainThatMakesANameTooLongIsDropped() {
        assertThat(NodeId.typed("node1." + "department.".repeat(6) + "example.com"))
                .hasToString("node1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BÜRO PC", "bu\u0308ro pc", "Büro\u00a0PC"})
    void vmIsFoundHoweverItsLettersAreEncoded(String typed) {
        assertThat(NameMatch.of(typed, List.of("Buro PC", "Büro PC"))).contains("Büro PC");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SQL Server 01", "Büro-PC", "(old) R&D's, #2", "数据库", "_template", "SQL$PROD"})
    void nameThatPeopleGiveIsAPathAndHasAnAliasThatOlderAgentsRead(String name) {
        VmId vm = new VmId(name);

        PathUtils.validatePath("/vms/" + vm);
        assertThat(vm.isPlain()).isFalse();
        assertThat(vm.plain().value()).matches("[A-Za-z0-9][A-Za-z0-9._-]{0,28}");
        assertThat(vm.plain().mayBeAlias()).isTrue();
    }

    @Test
    void aliasesNameFoldersAndSoNeverChange() {
        assertThat(new VmId("SQL Server 01").plain()).hasToString("SQL_Server_0-e8ac89285588f431");
        assertThat(new VmId("SQL Server 02").plain()).isNotEqualTo(new VmId("SQL Server 01").plain());
        assertThat(new VmId("vm1").plain()).hasToString("vm1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "..",
                "a/b",
                "a\\b",
                "a\nb",
                "a\u001b[2J",
                "a\u202eb",
                " a",
                "a ",
                "-a",
                "=1+1",
                "a😀",
                "B\ufffdro"
            })
    void nameThatWouldDoHarmIsRefused(String name) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new VmId(name))
                .withMessageContaining("(expected: ")
                .withMessageNotContainingAny("\n", "\u001b");
    }

    @Test
    void suggestedCommandsQuoteTheName() {
        assertThat(new VmId("vm1").argument()).isEqualTo("vm1");
        assertThat(new VmId("Ann's PC").argument()).isEqualTo("\"Ann's PC\"");
        assertThat(new VmId("a$(b)").argument()).isEqualTo("'a$(b)'");
        assertThat(new VmId("a'$(b)").argument()).isEqualTo("VM");
    }
}
