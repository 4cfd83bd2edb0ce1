package io.drover.runtime.ensemble;

import io.drover.api.access.EnsembleAccess;
import io.drover.config.ZooKeeperConfig;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.ServerOffer;
import io.drover.zookeeper.EnsembleStore;
import io.drover.zookeeper.ServerList;
import java.io.IOException;
import java.util.Map;

/** Serves join tokens from what the ensemble stores about itself. Thread-safe. */
public record StoredEnsemble(ZooKeeperConfig config, EnsembleStore store) implements EnsembleAccess {
    @Override
    public Servers read() {
        try {
            Map<Integer, ServerOffer> offers = store.offers();
            if (offers.isEmpty() && config.embedded().isPresent()) {
                throw notNow("the cluster is still starting");
            } else if (offers.isEmpty()) {
                return new Servers(Map.of(), "", offers);
            }
            ServerList members = store.members();
            return new Servers(members.servers(), members.format(), offers);
        } catch (IOException e) {
            throw unanswered(e);
        }
    }

    @Override
    public void retire(int id) {
        try {
            store.retire(id);
        } catch (IOException e) {
            throw unanswered(e);
        }
    }

    private static RequestException unanswered(IOException cause) {
        return notNow("ZooKeeper does not answer: " + cause.getMessage());
    }

    private static RequestException notNow(String why) {
        return new RequestException(
                RequestError.of(ErrorKind.NO_COORDINATOR, "no host can join now", why, "drover status"));
    }
}
