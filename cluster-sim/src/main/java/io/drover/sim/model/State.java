package io.drover.sim.model;

/**
 * One state of a model: the value of each variable, arranged by {@link StateLayout}. A command's effect mutates it; the
 * search never lets two commands share one.
 */
final class State {
    /** One byte per variable and index, holding the offset from the variable's lowest value. */
    final byte[] cells;

    State(int size) {
        cells = new byte[size];
    }

    void become(State other) {
        System.arraycopy(other.cells, 0, cells, 0, cells.length);
    }

    void swap(int a, int b) {
        byte kept = cells[a];
        cells[a] = cells[b];
        cells[b] = kept;
    }
}
