package io.drover;

import java.util.List;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Makes the key stores of tests cheap to write and to open: their passwords are no secrets. JUnit finds it by itself. */
public final class QuickKeyStores implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        for (String part : List.of("keyPbe", "certPbe", "mac")) {
            System.setProperty("keystore.pkcs12." + part + "IterationCount", "1");
        }
    }
}
