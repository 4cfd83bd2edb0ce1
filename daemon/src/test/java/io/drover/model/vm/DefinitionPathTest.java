package io.drover.model.vm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DefinitionPathTest {
    private static final String ID = "0A1B2C3D-0000-4000-8000-000000000001";
    private static final String ORIGINAL = "\\\\fs\\vms\\db\\Virtual Machines\\" + ID + ".vmcx";

    private final DefinitionPath original = DefinitionPath.of(ORIGINAL).orElseThrow();

    @Test
    void copiesLieSideBySideInTheOriginalsFolder() {
        DefinitionPath second = original.next(4, "a").next(9, "b");

        assertThat(second.file())
                .isEqualTo("\\\\fs\\vms\\db\\drover\\" + ID + "\\2-9-b\\Virtual Machines\\" + ID + ".vmcx");
        assertThat(DefinitionPath.of(second.file())).contains(second);
        assertThat(second.generation()).hasValue(9);
        assertThat(second.original().file()).isEqualTo(ORIGINAL);
        assertThat(original.generation()).isEmpty();
    }

    @Test
    void definitionsAreOrderedByTheirCopiesWhateverTheGenerations() {
        String first = original.next(40, "a").file();
        String second = original.next(40, "a").next(1, "b").file();

        assertThat(DefinitionPath.isEarlier(ORIGINAL, first)).isTrue();
        assertThat(DefinitionPath.isEarlier(first, second)).isTrue();
        assertThat(DefinitionPath.isEarlier(second, first)).isFalse();
    }

    @Test
    void aRestoreInAnotherFolderIsNotRelated() {
        String copy = original.next(1, "a").file();

        assertThat(DefinitionPath.areRelated(ORIGINAL.replace("\\db\\", "\\DB\\"), copy))
                .isTrue();
        assertThat(DefinitionPath.areRelated(ORIGINAL.replace("\\db\\", "\\restored\\"), copy))
                .isFalse();
        assertThat(DefinitionPath.areRelated(ORIGINAL, ORIGINAL)).isFalse();
        assertThat(DefinitionPath.areRelated("", copy)).isFalse();
    }

    @Test
    void aFolderThatIsOnlyCalledDroverIsARoot() {
        String file = "\\\\fs\\drover\\vms\\db\\Virtual Machines\\" + ID + ".vmcx";

        assertThat(DefinitionPath.of(file)).contains(new DefinitionPath("\\\\fs\\drover\\vms\\db", ID, ""));
    }
}
