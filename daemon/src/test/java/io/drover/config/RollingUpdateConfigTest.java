package io.drover.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollingUpdateConfigTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /usr/bin/drover-update,update                          | /usr/bin/drover-update,check
        powershell.exe,-File,C:\\A B\\Update-DroverHost.ps1,-Here | powershell.exe,-File,C:\\A B\\Update-DroverHost.ps1,-Here,-SearchOnly
        pwsh,-file,update-droverhost.ps1,-here,-IncludeDrivers | pwsh,-file,update-droverhost.ps1,-here,-IncludeDrivers,-SearchOnly
        powershell.exe,-File,C:\\Firmware.ps1,-Here            | ''
        powershell.exe,-File,C:\\Both.ps1,-Then,Update-DroverHost.ps1,-Here | ''
        sh,-c,firmware && /usr/bin/drover-update update        | ''
        """)
    void onlyAPackagedUpdateCommandHasACheckByDefault(String update, String check) {
        assertThat(String.join(",", RollingUpdateConfig.packagedCheck(List.of(update.split(",", -1)))))
                .isEqualTo(check);
    }
}
