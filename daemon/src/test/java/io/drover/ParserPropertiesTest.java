package io.drover;

import static io.drover.DamagedText.passesOrIsRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.drover.client.AgentAddress;
import io.drover.client.ClientFile;
import io.drover.config.ConfigException;
import io.drover.config.ConfigFile;
import io.drover.config.HostPortText;
import io.drover.config.SubnetText;
import io.drover.model.text.DurationText;
import io.drover.model.text.SizeText;
import io.drover.platform.backup.BackupFile;
import io.drover.proto.v1.Backup;
import io.drover.shell.CommandException;
import io.drover.shell.Durations;
import io.drover.shell.Sizes;
import io.drover.tls.AuthorityNames;
import io.drover.tls.CertificateAuthority;
import io.drover.tls.CertificateLedger;
import io.drover.tls.CertifiedKey;
import io.drover.tls.JoinToken;
import io.drover.tls.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.NoSuchElementException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.TypeConversionException;

/** A parser refuses damaged input in its documented way, and what it accepts survives being written again. */
class ParserPropertiesTest {
    @TempDir
    private Path folder;

    @Test
    void pem() {
        CertifiedKey root = CertificateAuthority.create("test", AuthorityNames.LOCAL, Instant.EPOCH)
                .root();
        passesOrIsRefused(Pem.format(root.chain()), GeneralSecurityException.class, text -> {
            var read = Pem.certificates(text);
            assertThat(Pem.certificates(Pem.format(read))).isEqualTo(read);
        });
        passesOrIsRefused(Pem.format(root.key()), GeneralSecurityException.class, Pem::key);
    }

    @Test
    void joinToken() {
        String valid = new JoinToken("0f".repeat(16), "A".repeat(43), "[fd00::1]:7443").format();
        roundTrip(
                valid,
                NoSuchElementException.class,
                text -> JoinToken.parse(text).orElseThrow(),
                JoinToken::format);
    }

    @Test
    void ledger() {
        roundTrip(
                "1f valid 2030-01-01T00:00:00Z agent hv1\n2e revoked 2031-01-01T00:00:00Z viewer night shift\n",
                IllegalArgumentException.class,
                CertificateLedger::parse,
                CertificateLedger::format);
    }

    @Test
    void backupIsNeverMisread() throws IOException {
        Backup backup = Backup.newBuilder()
                .setCluster("prod")
                .addNodes("hv1")
                .putSettings("lease.duration", "7s")
                .build();
        BackupFile.write(folder.resolve("backup"), backup);
        passesOrIsRefused(
                Files.readString(folder.resolve("backup")),
                IOException.class,
                text -> assertThat(BackupFile.read(file(text))).isEqualTo(backup));
    }

    @Test
    void addresses() {
        roundTrip("[fd00::1]:7443", IllegalArgumentException.class, HostPortText::parse, Object::toString);
        roundTrip("[fd00::1]:7443", CommandException.class, text -> AgentAddress.parse(text, "test"), Object::toString);
        roundTrip("fd00:20::/64", IllegalArgumentException.class, SubnetText::parse, Object::toString);
    }

    @Test
    void quantities() {
        roundTrip("1d2h30m5s", IllegalArgumentException.class, DurationText::parse, DurationText::format);
        passesOrIsRefused(
                "1.5PiB",
                IllegalArgumentException.class,
                text -> assertThat(SizeText.parse(text)).isNotNegative());
        passesOrIsRefused(
                "1d2h30m",
                TypeConversionException.class,
                text -> assertThat(new Durations().convert(text)).isPositive());
        passesOrIsRefused(
                "1.5TiB",
                TypeConversionException.class,
                text -> assertThat(new Sizes().convert(text)).isPositive());
    }

    @Test
    void agentConfiguration() throws IOException {
        String example = Files.readString(Documentation.ROOT.resolve("deploy/agent.example.yaml"));
        passesOrIsRefused(
                example.replaceAll("\\s*#.*", ""), ConfigException.class, text -> ConfigFile.read(file(text)));
    }

    @Test
    void clientConfiguration() {
        passesOrIsRefused(
                "agents: [hv1:7443, hv2]\ncredentials: \"me.pem\"\n",
                CommandException.class,
                text -> ClientFile.read(file(text)));
    }

    private static <T> void roundTrip(
            String valid, Class<? extends Exception> refusal, Function<String, T> parse, Function<T, String> format) {
        passesOrIsRefused(valid, refusal, text -> {
            T value = parse.apply(text);
            assertThat(assertDoesNotThrow(() -> parse.apply(format.apply(value))))
                    .isEqualTo(value);
        });
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("input"), text);
    }
}
