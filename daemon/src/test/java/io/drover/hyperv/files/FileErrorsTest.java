package io.drover.hyperv.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hyperv.files.ShareException.Kind;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileErrorsTest {
    @ParameterizedTest
    @CsvSource({
        "FULL, 39 112 1295",
        "SLOW, 121 1460",
        "UNREACHABLE, 51 53 55 59 64 67 1231 1232 1311",
        "DENIED, 5 19 65 1326",
        "LOCKED, 32 33 303",
        "OTHER_VOLUME, 17",
        "EXISTS, 80 183",
        "UNKNOWN, 0 8 23 87 1117 1235 1816"
    })
    void win32CodesAreClassified(Kind kind, String codes) {
        assertThat(codes.split(" "))
                .allSatisfy(code ->
                        assertThat(Win32Errors.kindOf(Integer.parseInt(code))).isEqualTo(kind));
    }

    @Test
    void noNetworkErrorMeansAMissingFile() {
        assertThat(IntStream.range(0, 1 << 16).filter(Win32Errors::isMissing)).containsExactly(2, 3, 267);
    }

    @ParameterizedTest
    @CsvSource({
        "FULL, No space left on device",
        "FULL, Disk quota exceeded",
        "DENIED, Read-only file system",
        "UNREACHABLE, Host is down",
        "LOCKED, Device or resource busy",
        "UNKNOWN, Input/output error",
        "UNKNOWN,"
    })
    void posixErrorsAreClassifiedWhateverTheFileIsCalled(Kind kind, String reason) {
        SharePath path = new SharePath("a", Path.of("share", "a"), Path.of("share"));
        for (IOException error :
                List.of(new IOException(reason), new FileSystemException("File too large", null, reason))) {
            assertThat(PosixErrors.classify(path, error)).isInstanceOfSatisfying(ShareException.class, e -> {
                assertThat(e.kind()).isEqualTo(kind);
                assertThat(e instanceof ShareFiles.InUse).isEqualTo(kind == Kind.LOCKED);
            });
        }
    }
}
