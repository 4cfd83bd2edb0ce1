package io.drover.coordination;

import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What the agents that notify one target share. Methods block, and throw {@link IOException} if the coordination
 * service does not answer; a write may then have happened or not.
 */
public interface NoticeBoard {
    /**
     * Lists an agent until its session ends.
     *
     * @return all that are listed, sorted
     */
    List<String> enrol(String agent) throws IOException;

    /**
     * Changes the shared text, which is empty at first. Fails if another agent changes it meanwhile.
     *
     * @return the new text
     */
    String update(UnaryOperator<String> change) throws IOException;
}
