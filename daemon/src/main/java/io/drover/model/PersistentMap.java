package io.drover.model;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map, sorted by key. A change takes logarithmic time and returns a map that shares the rest with this one, so
 * a snapshot of a large cluster costs nothing. Safe for any thread.
 *
 * <p>It is a treap whose priorities come from the keys' hash codes: equal keys give equal shapes, without randomness.
 */
public final class PersistentMap<K extends Comparable<K>, V> extends AbstractMap<K, V> {
    private final @Nullable Tree<K, V> root;

    private record Tree<K, V>(
            K key,
            V value,
            @Nullable Tree<K, V> left,
            @Nullable Tree<K, V> right,
            int size) {
        Tree(K key, V value, @Nullable Tree<K, V> left, @Nullable Tree<K, V> right) {
            this(key, value, left, right, sizeOf(left) + 1 + sizeOf(right));
        }

        Tree<K, V> over(@Nullable Tree<K, V> left, @Nullable Tree<K, V> right) {
            return new Tree<>(key, value, left, right);
        }
    }

    private record Split<K, V>(
            @Nullable Tree<K, V> below,
            @Nullable V value,
            @Nullable Tree<K, V> above) {}

    private PersistentMap(@Nullable Tree<K, V> root) {
        this.root = root;
    }

    /** Returns a map without entries. */
    public static <K extends Comparable<K>, V> PersistentMap<K, V> empty() {
        return new PersistentMap<>(null);
    }

    /** Returns this map with an entry added or replaced. */
    public PersistentMap<K, V> with(K key, V value) {
        return new PersistentMap<>(insert(root, key, value));
    }

    /** Returns this map without a key. */
    public PersistentMap<K, V> without(K key) {
        if (!containsKey(key)) {
            return this;
        }
        Split<K, V> parts = split(root, key);
        return new PersistentMap<>(join(parts.below, parts.above));
    }

    /**
     * Returns the keys, in order, that only one of two maps has or that map to different instances. The parts that the maps
     * share are not visited.
     */
    public List<K> changedSince(PersistentMap<K, V> earlier) {
        List<K> changed = new ArrayList<>();
        compare(root, earlier.root, changed);
        return changed;
    }

    @Override
    @SuppressWarnings("unchecked") // A key of another type fails as it does with TreeMap.
    public @Nullable V get(Object key) {
        Tree<K, V> tree = root;
        while (tree != null) {
            int order = ((K) key).compareTo(tree.key);
            if (order == 0) {
                return tree.value;
            }
            tree = order < 0 ? tree.left : tree.right;
        }
        return null;
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        return sizeOf(root);
    }

    @Override
    @SuppressWarnings("unchecked") // The set never reads a value.
    public PersistentSet<K> keySet() {
        return new PersistentSet<>((PersistentMap<K, Object>) this);
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<K, V>> iterator() {
                return inOrder(Map::entry);
            }

            @Override
            public int size() {
                return sizeOf(root);
            }
        };
    }

    <T> Iterator<T> inOrder(BiFunction<K, V, T> element) {
        if (root == null) {
            return Collections.emptyIterator();
        }
        return new Iterator<>() {
            private final Deque<Tree<K, V>> path = new ArrayDeque<>();
            private @Nullable Tree<K, V> unvisited = root;

            @Override
            public boolean hasNext() {
                return unvisited != null || !path.isEmpty();
            }

            @Override
            public T next() {
                for (Tree<K, V> tree = unvisited; tree != null; tree = tree.left) {
                    path.push(tree);
                }
                Tree<K, V> next = path.pop();
                unvisited = next.right;
                return element.apply(next.key, next.value);
            }
        };
    }

    private Tree<K, V> insert(@Nullable Tree<K, V> tree, K key, V value) {
        if (tree == null || key.equals(tree.key) || priority(key) > priority(tree.key)) {
            Split<K, V> parts = split(tree, key);
            return new Tree<>(key, value, parts.below, parts.above);
        }
        return key.compareTo(tree.key) < 0
                ? tree.over(insert(tree.left, key, value), tree.right)
                : tree.over(tree.left, insert(tree.right, key, value));
    }

    private Split<K, V> split(@Nullable Tree<K, V> tree, K key) {
        if (tree == null) {
            return new Split<>(null, null, null);
        }
        int order = key.compareTo(tree.key);
        if (order == 0) {
            return new Split<>(tree.left, tree.value, tree.right);
        }
        Split<K, V> parts = split(order < 0 ? tree.left : tree.right, key);
        return order < 0
                ? new Split<>(parts.below, parts.value, tree.over(parts.above, tree.right))
                : new Split<>(tree.over(tree.left, parts.below), parts.value, parts.above);
    }

    private @Nullable Tree<K, V> join(@Nullable Tree<K, V> below, @Nullable Tree<K, V> above) {
        if (below == null || above == null) {
            return below == null ? above : below;
        }
        return priority(below.key) > priority(above.key)
                ? below.over(below.left, join(below.right, above))
                : above.over(join(below, above.left), above.right);
    }

    @SuppressWarnings("ReferenceEquality") // Shared parts are recognised by identity.
    private void compare(@Nullable Tree<K, V> one, @Nullable Tree<K, V> other, List<K> changed) {
        if (one == other) {
            return;
        }
        if (one == null) {
            changed.addAll(new PersistentMap<>(other).keySet());
            return;
        }
        Split<K, V> parts = split(other, one.key);
        compare(one.left, parts.below, changed);
        if (one.value != parts.value) {
            changed.add(one.key);
        }
        compare(one.right, parts.above, changed);
    }

    /** Mixes the hash code, because names such as vm1 and vm2 have consecutive ones. */
    private static int priority(Object key) {
        int mixed = key.hashCode() * 0x9E3779B1;
        return (mixed ^ (mixed >>> 15)) * 0x85EBCA6B;
    }

    private static int sizeOf(@Nullable Tree<?, ?> tree) {
        return tree == null ? 0 : tree.size;
    }
}
