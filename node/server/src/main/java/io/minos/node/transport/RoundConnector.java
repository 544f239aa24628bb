package io.minos.node.transport;

import io.minos.node.rounds.Round;
import java.io.IOException;
import java.nio.channels.Selector;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.Scheduler;

/** A connector with one selector, whose work between two selects is a {@link Round}. */
public class RoundConnector extends ServerConnector {
    public RoundConnector(Server server, ConnectionFactory... protocols) {
        super(server, 0, 1, protocols);
    }

    @Override
    protected SelectorManager newSelectorManager(Executor executor, Scheduler scheduler, int selectors) {
        return new ServerConnectorManager(executor, scheduler, selectors) {
            @Override
            protected ManagedSelector newSelector(int id) {
                return new RoundSelector(this, id);
            }
        };
    }

    private static final class RoundSelector extends ManagedSelector {
        private final Round round = new Round();

        RoundSelector(SelectorManager manager, int id) {
            super(manager, id);
        }

        @Override
        protected int select(Selector selector) throws IOException {
            round.end();
            int selected = super.select(selector);
            round.begin();
            return selected;
        }
    }
}
