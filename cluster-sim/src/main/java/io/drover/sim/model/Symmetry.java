package io.drover.sim.model;

import io.drover.sim.model.Variable.Dimension;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Symmetry reduction. States that differ only in names behave alike, so one represents them all: the smallest image
 * under the given renamings. Voters have too many renamings and are sorted instead.
 */
final class Symmetry implements Consumer<State> {
    private final List<Image> images = new ArrayList<>();
    private final int[][] sorted;
    /** Number of leading cells that do not belong to the interchangeable dimension. */
    private final int prefix;

    private final State best;
    private final State tried;

    /** A renaming, per cell: the source cell and a value mapping. An empty mapping keeps the value. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Image(int[] from, byte[][] values) {
        void of(State s, State into) {
            for (int cell = 0; cell < from.length; cell++) {
                byte value = s.cells[from[cell]];
                into.cells[cell] = values[cell].length == 0 ? value : values[cell][value];
            }
        }

        /** Compares the image's first cells with another state's, without building the image. */
        int compare(State s, State other, int cells) {
            for (int cell = 0; cell < cells; cell++) {
                byte value = s.cells[from[cell]];
                int difference = (values[cell].length == 0 ? value : values[cell][value]) - other.cells[cell];
                if (difference != 0) {
                    return difference;
                }
            }
            return 0;
        }
    }

    /**
     * Creates the reduction for a model.
     *
     * @param renamings each gives an index permutation for some dimensions
     * @param interchangeable a dimension to sort, whose indices no value refers to; size 1 means none
     */
    Symmetry(StateLayout layout, List<Map<Dimension, int[]>> renamings, Dimension interchangeable) {
        renamings.forEach(renaming -> images.add(image(layout, renaming)));
        sorted = layout.cellsBy(interchangeable);
        prefix = Arrays.stream(sorted).flatMapToInt(Arrays::stream).min().orElse(layout.size());
        best = layout.newState();
        tried = layout.newState();
    }

    private static Image image(StateLayout layout, Map<Dimension, int[]> renaming) {
        int[] from = new int[layout.size()];
        byte[][] values = new byte[layout.size()][0];
        for (Variable variable : layout.variables()) {
            byte[] table = variable.renamed(renaming);
            for (int cell = 0; cell < variable.size(); cell++) {
                int to = variable.first + variable.moved(cell, renaming);
                from[to] = variable.first + cell;
                values[to] = table;
            }
        }
        return new Image(from, values);
    }

    @Override
    public void accept(State s) {
        order(s);
        if (images.isEmpty()) {
            return;
        }
        best.become(s);
        for (Image image : images) {
            int difference = image.compare(s, best, prefix);
            if (difference > 0) {
                continue;
            }
            image.of(s, tried);
            order(tried);
            if (difference < 0 || Arrays.compare(tried.cells, best.cells) < 0) {
                best.become(tried);
            }
        }
        s.become(best);
    }

    private void order(State s) {
        for (int end = sorted.length - 1; end > 0; end--) {
            for (int i = 0; i < end; i++) {
                order(s, sorted[i], sorted[i + 1]);
            }
        }
    }

    private static void order(State s, int[] first, int[] second) {
        for (int i = 0; i < first.length; i++) {
            int difference = s.cells[first[i]] - s.cells[second[i]];
            if (difference < 0) {
                return;
            } else if (difference > 0) {
                for (int j = i; j < first.length; j++) {
                    s.swap(first[j], second[j]);
                }
                return;
            }
        }
    }
}
