package io.drover.hyperv.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.config.MigrationSettings;
import io.drover.hyperv.calls.ErrorCodes.HostError;
import io.drover.hyperv.wsman.CimException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorCodesTest {
    @ParameterizedTest
    @CsvSource({
        "0x8009030E, AUTH_DELEGATION",
        "0x8009030D, AUTH_DELEGATION",
        "0x80090322, AUTH_SPN",
        "0x80070005, ACCESS_DENIED",
        "0x80070569, HOST_POLICY",
        "0x80070534, HOST_POLICY",
        "0x8007274C, NETWORK",
        "0x8007274D, NETWORK",
        "0x80072746, NETWORK",
        "0x8007271D, NETWORK",
        "0x8007000E, NO_RESOURCES",
        "0x800705AA, NO_RESOURCES",
        "0x800705B4, TIMEOUT",
        "0xC03A000D, STORAGE",
        "0xC03A0014, ATTACHMENT",
        "0xC0370027, SAVED_STATE",
        "0xC000A002, KEY_MISSING",
        "0x80131500, KEY_MISSING",
        "0x80048054, STORAGE",
        "0x80070020, STORAGE_LOCKED",
        "0x80070070, STORAGE_FULL",
        "0x8007050F, STORAGE_FULL",
        "0x80070079, STORAGE_SLOW",
        "0x80070035, SHARE_UNREACHABLE",
        "0x80070040, SHARE_UNREACHABLE",
        "0x80070043, SHARE_UNREACHABLE",
        "0x80070041, ACCESS_DENIED",
        "0x8007052E, ACCESS_DENIED",
        "0x80040070, UNKNOWN",
        "0x8004100E, NOT_HYPERV",
        "0x800706BA, UNREACHABLE",
        "0x80041002, NOT_FOUND"
    })
    void hresultDecidesWhateverTheLanguage(String code, HypervProblem problem) {
        assertThat(ErrorCodes.of(List.of(new HostError("21502", "移行に失敗しました (" + code + ")。"))))
                .isEqualTo(problem);
        assertThat(ErrorCodes.of(List.of(new HostError("", code.toLowerCase(java.util.Locale.ROOT)))))
                .isEqualTo(problem);
    }

    @ParameterizedTest
    @CsvSource({
        "33012, INCOMPATIBLE_SWITCH", "40004, SAVED_STATE", "20413, STORAGE", "20417, LONG_BLACKOUT",
        "10698, INCOMPATIBLE_VERSION", "21501, BUSY_RETRY", "21502, INCOMPATIBLE_CPU", "7, UNKNOWN"
    })
    void messageNumberDecidesWhereThereIsNoCode(String id, HypervProblem problem) {
        assertThat(ErrorCodes.of(List.of(new HostError(id, "何か")))).isEqualTo(problem);
    }

    @ParameterizedTest
    @CsvSource({"10698, INCOMPATIBLE_VERSION", "33012, INCOMPATIBLE_SWITCH", "7, INCOMPATIBLE_CPU"})
    void eventOfEveryFailedMoveIsTheCauseOnlyIfNothingElseIs(String id, HypervProblem problem) {
        assertThat(ErrorCodes.of(List.of(new HostError("21502", "何か"), new HostError(id, "何か"))))
                .isEqualTo(problem);
    }

    @ParameterizedTest
    @CsvSource({
        "No right to read data.vhdx (0x80070005), ACCESS_DENIED",
        "setup.iso is damaged (0x80070570), ATTACHMENT",
        "Something else uses data.vhdx (0x800700AA), STORAGE_LOCKED",
        "HostGuardianService cannot open the protector (0x80070057), KEY_MISSING",
        "The target cannot provide the memory (0x8007000E), NO_RESOURCES",
        "The target does not know these credentials (0x8009030D), AUTH_DELEGATION"
    })
    void causeThatTheHostNamesLastDecidesAndIsQuotedFirst(String cause, HypervProblem problem) {
        String id = " (VM 0A1B2C3D-0000-4000-8000-00000000000F)";
        List<HostError> errors = List.of(
                new HostError("", "A device of the VM stays without power" + id), new HostError("", cause + id));

        assertThat(ErrorCodes.of(errors)).isEqualTo(problem);
        assertThat(ErrorCodes.evidence(errors)).startsWith(cause).doesNotContain("0A1B2C3D");
    }

    @Test
    void warningIsNotTheCauseOfAFailure() {
        HostError slow = new HostError("20417", "何か");
        assertThat(ErrorCodes.of(List.of(slow, new HostError("21502", "何か"))))
                .isEqualTo(HypervProblem.INCOMPATIBLE_CPU);
        assertThat(ErrorCodes.of(List.of(slow, new HostError("21502", "何か (0x8007000E)"))))
                .isEqualTo(HypervProblem.NO_RESOURCES);
    }

    @Test
    void migrationEventWithACodeThatIsNotKnownIsNoGuess() {
        assertThat(ErrorCodes.of(List.of(new HostError("21502", "something (0x80071234)."))))
                .isEqualTo(HypervProblem.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({
        "32769, ACCESS_DENIED",
        "32770, UNSUPPORTED",
        "32772, TIMEOUT",
        "32773, INVALID_CALL",
        "32775, INVALID_STATE",
        "32778, NO_RESOURCES",
        "32779, STORAGE_LOCKED",
        "32784, INCOMPATIBLE_CPU",
        "99, UNKNOWN"
    })
    void returnValueDecides(long value, HypervProblem problem) {
        assertThat(ErrorCodes.ofReturn(value)).isEqualTo(problem);
    }

    @ParameterizedTest
    @CsvSource({
        "32778, NO_RESOURCES",
        "32779, STORAGE_LOCKED",
        "32784, INCOMPATIBLE_CPU",
        "32768, UNKNOWN",
        "5, UNKNOWN"
    })
    void codeOfAJobThatNamesNoErrorDecidesAsAReturnValueWould(int code, HypervProblem problem) {
        JobView job = new JobView(JobView.Stage.FAILED, 0, false, false, code, "何か", Duration.ZERO);
        assertThat(ErrorCodes.of(job.asErrors())).isEqualTo(problem);
    }

    @Test
    void callWithoutAnAnswerIsNoMissingVm() {
        assertThat(ErrorCodes.of(
                        CimException.of(CimException.Kind.TRANSPORT, "x").build()))
                .isEqualTo(HypervProblem.UNREACHABLE);
        assertThat(ErrorCodes.of(
                        CimException.of(CimException.Kind.NOT_FOUND, "x").build()))
                .isEqualTo(HypervProblem.NOT_FOUND);
        assertThat(ErrorCodes.of(CimException.of(CimException.Kind.INTERNAL_ERROR, "x")
                        .wmiCode(0x80070005L)
                        .build()))
                .isEqualTo(HypervProblem.ACCESS_DENIED);
    }

    @ParameterizedTest
    @CsvSource({
        "7, 0, SUCCEEDED",
        "32768, 0, SUCCEEDED",
        "7, 5, FAILED",
        "32768, 1, FAILED",
        "10, 0, FAILED",
        "8, 0, FAILED",
        "9, 0, FAILED",
        "4, 0, RUNNING",
        "12, 0, RUNNING"
    })
    void jobHasSucceededOnlyWithoutAnErrorCode(int state, int error, JobView.Stage stage) {
        assertThat(JobView.stage(state, error)).isEqualTo(stage);
    }

    @Test
    void settingsOfAMoveAreWhatTheMethodTakes() {
        assertThat(MoveSettings.move(
                                MoveSettings.SHARED_STORAGE,
                                MigrationSettings.Performance.SMB,
                                List.of("192.0.2.12"),
                                "")
                        .text())
                .contains("CLASSNAME=\"Msvm_VirtualSystemMigrationSettingData\"")
                .contains("<PROPERTY NAME=\"MigrationType\" TYPE=\"uint16\"><VALUE>32768</VALUE></PROPERTY>")
                .contains("<PROPERTY NAME=\"TransportType\" TYPE=\"uint16\"><VALUE>32768</VALUE></PROPERTY>")
                .contains("<PROPERTY NAME=\"EnableCompression\" TYPE=\"boolean\"><VALUE>FALSE</VALUE></PROPERTY>")
                .contains("<VALUE>192.0.2.12</VALUE>");
    }
}
