package io.drover.model.windows;

import java.util.List;
import java.util.Optional;

/**
 * What an agent stores about its pauses and resumes that Windows may still carry out. Windows does not say who has paused
 * a node, so only this tells a late pause of Drover's from a person's. Immutable.
 *
 * @param orders one for each call that has had neither an answer nor an effect, oldest first
 * @param isPaused whether the node was paused when it was last read
 * @param late the order whose call has put the node into that state after the order was over
 */
public record UnansweredCalls(List<WindowsOrder> orders, boolean isPaused, Optional<WindowsOrder> late) {
    public static final UnansweredCalls NONE = new UnansweredCalls(List.of(), false, Optional.empty());

    public UnansweredCalls {
        orders = List.copyOf(orders);
        isPaused &= !orders.isEmpty() || late.isPresent();
    }
}
