package io.drover.hyperv.testfailover;

import io.drover.platform.files.SharedFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A small file in the agent's data folder that is replaced durably and in one step. */
record StoredProperties(Path file) {
    private static final Logger LOG = LoggerFactory.getLogger(StoredProperties.class);

    /** Returns nothing if the file is missing or damaged. */
    Properties read() {
        Properties found = new Properties();
        if (Files.exists(file)) {
            try (InputStream in = Files.newInputStream(file)) {
                found.load(in);
            } catch (IOException | IllegalArgumentException e) {
                LOG.warn("{} cannot be read: {}", file, e.toString());
            }
        }
        return found;
    }

    void write(Properties values) {
        try {
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            values.store(content, null);
            SharedFiles.keep(file, content.toByteArray());
        } catch (IOException e) {
            throw TestFailoverFailure.hindered("the agent cannot write " + file + ": " + e.getMessage());
        }
    }
}
