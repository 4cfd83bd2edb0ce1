package io.drover.hyperv.wsman;

import java.util.List;
import java.util.Map;

/** A method's return code and out parameters, as properties. Immutable and thread-safe. */
public final class CimResult extends CimProperties {
    private final String method;

    /**
     * Creates a result.
     *
     * @param values the out parameters, including {@code ReturnValue}
     */
    public CimResult(String method, Map<String, ? extends List<CimValue>> values) {
        super(values);
        this.method = method;
    }

    /**
     * Returns the method's status: 0 for success, otherwise method-specific. A refusal by the method does not throw.
     *
     * @throws CimException of kind {@link CimException.Kind#PROTOCOL} if the value is missing
     */
    public long returnValue() {
        return uint32("ReturnValue")
                .orElseThrow(() -> CimException.protocol(this + " gave no ReturnValue (expected: a number)"));
    }

    @Override
    public String toString() {
        return method;
    }
}
