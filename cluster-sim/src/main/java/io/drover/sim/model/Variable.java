package io.drover.sim.model;

import java.util.List;
import java.util.Map;

/** A model variable, optionally indexed by node, VM, voter or coordinator. */
abstract sealed class Variable permits Flag, Count, EnumVariable {
    final String name;
    final List<Dimension> dimensions;
    final int values;
    final int first;
    private final int second;
    private final int third;

    /** An index range. */
    record Dimension(String name, int size) {}

    Variable(String name, List<Dimension> dimensions, int values, int first) {
        this.name = name;
        this.dimensions = dimensions;
        this.values = values;
        this.first = first;
        this.third = dimensions.size() > 2 ? dimensions.get(2).size() : 1;
        this.second = dimensions.size() > 1 ? dimensions.get(1).size() * third : 1;
    }

    final int size() {
        return dimensions.stream().mapToInt(Dimension::size).reduce(1, (a, b) -> a * b);
    }

    /** Returns the bits needed to pack one value; zero if only one value is possible. */
    final int bits() {
        return 32 - Integer.numberOfLeadingZeros(values - 1);
    }

    /** Returns the position in a state. Pass zero for unused indices. */
    final int cell(int i, int j, int k) {
        return dimensions.size() > 2 ? first + i * second + j * third + k : first + i * second + j;
    }

    final int raw(State s, int i, int j, int k) {
        return s.cells[cell(i, j, k)];
    }

    final void setRaw(State s, int i, int j, int k, int value) {
        if (value < 0 || value >= values) {
            throw new IllegalStateException(
                    name + ": value number " + value + " (expected: 0 to " + (values - 1) + ")");
        }
        s.cells[cell(i, j, k)] = (byte) value;
    }

    /** Returns where a cell moves under a renaming, relative to the variable's first cell. */
    final int moved(int cell, Map<Dimension, int[]> renaming) {
        int moved = 0;
        int weight = 1;
        int rest = cell;
        for (int d = dimensions.size() - 1; d >= 0; d--) {
            int index = rest % dimensions.get(d).size();
            int[] renamed = renaming.get(dimensions.get(d));
            moved += (renamed == null ? index : renamed[index]) * weight;
            weight *= dimensions.get(d).size();
            rest /= dimensions.get(d).size();
        }
        return moved;
    }

    /** Returns the value mapping under a renaming; empty if the values are not indices. */
    byte[] renamed(Map<Dimension, int[]> renaming) {
        return new byte[0];
    }

    /** Formats a value. */
    abstract String text(int raw);

    /** Returns the name with a cell's indices, such as {@code promise[voter 1, node 0]}. */
    final String label(int cell) {
        if (dimensions.isEmpty()) {
            return name;
        }
        StringBuilder text = new StringBuilder();
        int rest = cell - first;
        for (int d = dimensions.size() - 1; d >= 0; d--) {
            Dimension dimension = dimensions.get(d);
            String index = dimension.name() + " " + rest % dimension.size();
            text.insert(0, text.isEmpty() ? index : index + ", ");
            rest /= dimension.size();
        }
        return name + "[" + text + "]";
    }
}
