package io.drover.sim.hyperv.host;

import java.util.Map;
import java.util.Optional;

/** The methods of StdRegProv, for the few keys that a host has. */
final class RegistryMethods {
    private static final long NO_SUCH_KEY = 2;
    private static final String PROVIDER = "StdRegProv";

    private RegistryMethods() {}

    static void addTo(HostMethods methods, EmulatedHost host) {
        CertificateStore store = new CertificateStore(host);
        methods.add(
                PROVIDER,
                "EnumKey",
                (_, inputs) -> answer(
                        "sNames",
                        store.keysIn(key(inputs))
                                .or(() -> host.equipment().servicing().keysIn(key(inputs)))));
        methods.add(
                PROVIDER, "GetBinaryValue", (_, inputs) -> answer("uValue", store.bytes(key(inputs), name(inputs))));
        methods.add(
                PROVIDER,
                "GetDWORDValue",
                (_, inputs) -> answer("uValue", host.equipment().servicing().number(key(inputs), name(inputs))));
    }

    private static String key(Map<String, Object> inputs) {
        return HostMethods.text(inputs, "sSubKeyName");
    }

    private static String name(Map<String, Object> inputs) {
        return HostMethods.text(inputs, "sValueName");
    }

    private static Map<String, Object> answer(String output, Optional<?> value) {
        return value.map(found -> MethodResult.done(output, found)).orElse(MethodResult.of(NO_SUCH_KEY));
    }
}
