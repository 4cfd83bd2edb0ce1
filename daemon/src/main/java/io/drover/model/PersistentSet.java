package io.drover.model;

import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Set;

/** An immutable sorted set: the keys of a {@link PersistentMap}, with the same costs. Safe for any thread. */
public final class PersistentSet<E extends Comparable<E>> extends AbstractSet<E> {
    private final PersistentMap<E, Object> map;

    PersistentSet(PersistentMap<E, Object> map) {
        this.map = map;
    }

    /** Returns a set without elements. */
    public static <E extends Comparable<E>> PersistentSet<E> empty() {
        return new PersistentSet<E>(PersistentMap.empty());
    }

    /** Returns a set of these elements. A persistent set is returned as it is. */
    public static <E extends Comparable<E>> PersistentSet<E> copyOf(Set<E> elements) {
        if (elements instanceof PersistentSet<E> persistent) {
            return persistent;
        }
        PersistentSet<E> set = empty();
        for (E element : elements) {
            set = set.with(element);
        }
        return set;
    }

    /** Returns this set with an element. */
    public PersistentSet<E> with(E element) {
        return contains(element) ? this : new PersistentSet<>(map.with(element, element));
    }

    /** Returns this set with or without an element. */
    public PersistentSet<E> with(E element, boolean isMember) {
        return isMember ? with(element) : without(element);
    }

    /** Returns this set without an element. */
    public PersistentSet<E> without(E element) {
        return contains(element) ? new PersistentSet<>(map.without(element)) : this;
    }

    @Override
    public boolean contains(Object element) {
        return map.containsKey(element);
    }

    @Override
    public Iterator<E> iterator() {
        return map.inOrder((key, value) -> key);
    }

    @Override
    public int size() {
        return map.size();
    }
}
