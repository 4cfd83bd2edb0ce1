package io.drover.fencing;

import io.drover.platform.files.SecretText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file whose only line is a password. It is read on each use, so a password change needs no restart. It is rejected
 * if anyone else can read it.
 */
public final class PasswordFile {
    private final Path file;
    private final FilePrivacy privacy;

    /** Does not access the file yet. */
    public PasswordFile(Path file) {
        this(file, FilePrivacy.ofThisSystem());
    }

    PasswordFile(Path file, FilePrivacy privacy) {
        this.file = file;
        this.privacy = privacy;
    }

    /**
     * Reads the password.
     *
     * @throws FencingException if the file is missing, accessible to others, or not one line of text
     */
    public Secret read() {
        try {
            Optional<String> problem = privacy.problem(file);
            if (problem.isPresent()) {
                throw new FencingException("password file " + file + ": " + problem.get());
            }
            String line = SecretText.read(file);
            if (line.isEmpty()) {
                throw new FencingException("password file " + file + ": is empty");
            }
            return new Secret(line);
        } catch (NoSuchFileException e) {
            throw new FencingException("password file " + file + ": there is no such file", e);
        } catch (SecretText.NoSecretException e) {
            throw new FencingException("password file " + file + ": " + e.getMessage());
        } catch (IOException e) {
            throw new FencingException("password file " + file + ": cannot be read: " + e, e);
        }
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
