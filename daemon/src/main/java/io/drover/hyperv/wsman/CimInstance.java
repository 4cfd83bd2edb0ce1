package io.drover.hyperv.wsman;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** An object as described by a host. Immutable and thread-safe. */
public final class CimInstance extends CimProperties {
    private final CimClass cimClass;

    /**
     * Creates an instance.
     *
     * @param values the properties in order; a nil property has the value {@link CimValue.Nil}
     */
    public CimInstance(CimClass cimClass, Map<String, ? extends List<CimValue>> values) {
        super(values);
        this.cimClass = cimClass;
    }

    public CimClass cimClass() {
        return cimClass;
    }

    /**
     * Returns a reference to this object.
     *
     * @param keys the names of the class's key properties
     * @throws CimException of kind {@link CimException.Kind#PROTOCOL} if a key has no value
     */
    public CimReference reference(List<String> keys) {
        return CimReference.of(cimClass, keys.stream().collect(Collectors.toMap(each -> each, this::requiredText)));
    }

    @Override
    public String toString() {
        return cimClass.name();
    }
}
