package io.coffer.metaserver.consensus.ratis;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Stands before a Raft port on the loopback. It counts the links, and disturbs them or all connections. */
final class LinkRelay implements AutoCloseable {
    private static final int HEARTBEATS_BYTES = 4 << 10;

    final AtomicInteger links = new AtomicInteger();
    final AtomicLong linkBytes = new AtomicLong();
    volatile boolean refusesLinks;

    private volatile boolean losesAnswers;

    private final ServerSocket front = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int port;
    private final List<Socket> linked = new CopyOnWriteArrayList<>();
    private final Set<Socket> callers = ConcurrentHashMap.newKeySet();
    private final Set<Socket> withEntries = ConcurrentHashMap.newKeySet();
    private final List<Socket> silenced = new CopyOnWriteArrayList<>();

    LinkRelay(int port) throws IOException {
        this.port = port;
        Thread.startVirtualThread(this::accept);
    }

    String address() {
        return "127.0.0.1:" + front.getLocalPort();
    }

    void breakLinks() throws IOException {
        for (Socket socket : linked) {
            socket.close();
        }
    }

    /** Requests arrive, but their answers are lost until {@link #breakAll}. */
    void loseAnswers() {
        losesAnswers = true;
    }

    /** Closes all connections, including those of gRPC. */
    void breakAll() throws IOException {
        for (Socket socket : callers) {
            socket.close();
        }
        losesAnswers = false;
    }

    /** The links that have carried large entries stay open, and lose all further requests. */
    void silenceEntries() {
        linked.stream().filter(withEntries::contains).forEach(silenced::add);
    }

    /** All present links stay open, and lose all further requests, as behind a firewall that has forgotten them. */
    List<Socket> forgetLinks() {
        silenced.addAll(linked);
        return List.copyOf(silenced);
    }

    private void accept() {
        try {
            while (true) {
                Socket caller = front.accept();
                callers.add(caller);
                Thread.startVirtualThread(() -> serve(caller));
            }
        } catch (IOException e) {
            // The relay was closed.
        }
    }

    private void serve(Socket caller) {
        try (caller;
                Socket peer = new Socket(InetAddress.getLoopbackAddress(), port)) {
            byte[] first = caller.getInputStream().readNBytes(Integer.BYTES);
            boolean link =
                    first.length == Integer.BYTES && ByteBuffer.wrap(first).getInt() == LinkFrames.MAGIC;
            if (link) {
                links.incrementAndGet();
                linked.add(caller);
                if (refusesLinks) {
                    return;
                }
            }
            peer.getOutputStream().write(first);
            Thread.startVirtualThread(() -> pass(peer, caller, new AtomicLong()));
            pass(caller, peer, link ? linkBytes : new AtomicLong());
        } catch (IOException e) {
            // The peer is not there, which its caller now sees.
        }
    }

    private void pass(Socket from, Socket to, AtomicLong passed) {
        byte[] bytes = new byte[64 << 10];
        try (to) {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                if (count > HEARTBEATS_BYTES) {
                    withEntries.add(from);
                }
                if (!silenced.contains(from) && !(losesAnswers && callers.contains(to))) {
                    passed.addAndGet(count);
                    to.getOutputStream().write(bytes, 0, count);
                }
            }
        } catch (IOException e) {
            // One end has closed, and the other is closed too.
        }
    }

    @Override
    public void close() throws IOException {
        front.close();
    }
}
