package io.drover.api;

import io.drover.proto.v1.GetStatusResponse;

final class ToDos {
    static GetStatusResponse added(GetStatusResponse s) {
        return io.drover.platform.messages.FaultMessages.completed(s);
    }
}
