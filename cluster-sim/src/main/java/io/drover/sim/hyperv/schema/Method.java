package io.drover.sim.hyperv.schema;

import java.util.List;
import java.util.Optional;

/**
 * A method of a class. Every method returns a number, {@code ReturnValue}.
 *
 * @param name as spelled in the schema
 * @param inputs the parameters a caller may pass
 * @param outputs the parameters returned besides the return value
 */
public record Method(String name, List<Property> inputs, List<Property> outputs) {
    public Method {
        inputs = List.copyOf(inputs);
        outputs = List.copyOf(outputs);
    }

    /** Finds an input by its case-sensitive name. */
    public Optional<Property> input(String parameter) {
        return inputs.stream().filter(each -> each.name().equals(parameter)).findFirst();
    }
}
