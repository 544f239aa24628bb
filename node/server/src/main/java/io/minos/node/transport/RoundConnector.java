package io.minos.node.transport;

import io.minos.node.rounds.Round;
import java.io.IOException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

/** A connector with one selector, whose work between two selects is a {@link Round}. */
public class RoundConnector extends ServerConnector {
    private static final int ACCEPTS_PER_ROUND = 4;

    public RoundConnector(Server server, ConnectionFactory... protocols) {
        super(server, 0, 1, protocols);
        setAcceptQueueSize(
                Integer.MAX_VALUE); // The kernel lowers it to somaxconn, which etcd uses. Java's default is 50.
    }

    @Override
    protected SelectorManager newSelectorManager(Executor executor, Scheduler scheduler, int selectors) {
        return new ServerConnectorManager(executor, scheduler, selectors) {
            private int acceptedInARow;

            /** Jetty accepts until the backlog is empty, which a flood of connections prevents. */
            @Override
            protected @Nullable SelectableChannel doAccept(SelectableChannel server) throws IOException {
                SelectableChannel accepted = acceptedInARow < ACCEPTS_PER_ROUND ? super.doAccept(server) : null;
                acceptedInARow = accepted == null ? 0 : acceptedInARow + 1;
                return accepted;
            }

            /** Sets up an accepted socket at once, so that the others wait in the kernel and not in the heap. */
            @Override
            protected void execute(Runnable task) {
                if (task instanceof ManagedSelector.SelectorUpdate) task.run();
                else super.execute(task);
            }

            @Override
            protected ManagedSelector newSelector(int id) {
                return new RoundSelector(this, id);
            }
        };
    }

    @Override
    protected SocketChannelEndPoint newEndPoint(SocketChannel channel, ManagedSelector selector, SelectionKey key) {
        SocketChannelEndPoint endPoint = new FairEndPoint(channel, selector, key, getScheduler());
        endPoint.setIdleTimeout(getIdleTimeout());
        return endPoint;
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
