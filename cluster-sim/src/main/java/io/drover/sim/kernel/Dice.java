package io.drover.sim.kernel;

import java.util.SplittableRandom;

/**
 * Seeded randomness. Each part of the world has its own stream and does not affect the others, so a history with one
 * fault removed otherwise stays the same for as long as possible.
 */
public final class Dice {
    private final long seed;
    private final SplittableRandom random;

    public Dice(long seed) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
    }

    /** Derives a separate stream for a part of the world. The same name gives the same stream. */
    public Dice of(String name) {
        long mixed = seed;
        for (int i = 0; i < name.length(); i++) {
            mixed = mixed * 0x9E3779B97F4A7C15L + name.charAt(i) + 1;
            mixed ^= mixed >>> 29;
        }
        return new Dice(mixed);
    }

    /** Returns true with the given probability, from 0 to 1. */
    public boolean chance(double probability) {
        return probability > 0 && random.nextDouble() < probability;
    }

    /** Returns a value from {@code least} to {@code most}, inclusive. */
    public long between(long least, long most) {
        return least >= most ? least : least + random.nextLong(most - least + 1);
    }

    /** Returns a value from 0 up to but excluding {@code bound}. */
    public int below(int bound) {
        return random.nextInt(bound);
    }

    /** Returns a value from 0 to 1. */
    public double share() {
        return random.nextDouble();
    }
}
