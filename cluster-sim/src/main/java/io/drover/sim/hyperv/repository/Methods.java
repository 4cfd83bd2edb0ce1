package io.drover.sim.hyperv.repository;

import io.drover.sim.hyperv.schema.Method;
import java.util.Map;

/** Invokes methods on objects. */
@FunctionalInterface
public interface Methods {
    /** The key of the return code in every method's result. */
    String RETURN_VALUE = "ReturnValue";

    /**
     * Invokes a method.
     *
     * @param inputs the parameter values; missing ones are NULL, and embedded objects are strings
     * @return the output values and the return value
     */
    Map<String, Object> invoke(CimObject target, Method method, Map<String, Object> inputs);
}
