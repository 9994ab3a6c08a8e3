package io.coffer.harddisk;

import io.coffer.common.sim.Simulation;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.Ticker;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One end of a connection in a simulation, with a thread for its event loop. The network takes no time. */
final class SimulatedSocket {
    private static final long TIMER_MILLIS = 100;

    private final EmbeddedChannel channel;
    private final Semaphore arrived = new Semaphore(0);

    private record SimulatedTicker(Simulation simulation) implements Ticker {
        @Override
        public long initialNanoTime() {
            return 0;
        }

        @Override
        public long nanoTime() {
            return simulation.nanos();
        }

        @Override
        public void sleep(long delay, TimeUnit unit) {
            simulation.sleep(Duration.ofNanos(unit.toNanos(delay)));
        }
    }

    private SimulatedSocket(Simulation simulation) {
        channel = EmbeddedChannel.builder()
                .ticker(new SimulatedTicker(simulation))
                .build();
    }

    /** Hands one end of a new connection to a server, and returns the other. */
    static Channel connect(Simulation simulation, Consumer<Channel> server) {
        SimulatedSocket near = new SimulatedSocket(simulation);
        SimulatedSocket far = new SimulatedSocket(simulation);
        near.listenTo(far.channel, simulation);
        far.listenTo(near.channel, simulation);
        server.accept(far.channel);
        return near.channel;
    }

    private void listenTo(EmbeddedChannel peer, Simulation simulation) {
        peer.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void flush(ChannelHandlerContext context) {
                context.flush();
                arrived.release();
            }
        });
        simulation.start("event loop", () -> receive(peer));
    }

    private void receive(EmbeddedChannel peer) {
        try {
            while (channel.isOpen() && peer.isOpen()) {
                if (peer.readOutbound() instanceof ByteBuf bytes) {
                    channel.writeOneInbound(bytes);
                } else {
                    channel.flushInbound();
                    if (arrived.tryAcquire(TIMER_MILLIS, TimeUnit.MILLISECONDS)) {
                        arrived.drainPermits();
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            channel.finishAndReleaseAll();
        }
    }
}
