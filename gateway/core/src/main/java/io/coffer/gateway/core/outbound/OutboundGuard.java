package io.coffer.gateway.core.outbound;

import io.coffer.gateway.core.cache.Caches;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Makes sockets that refuse to connect to a forbidden address. The check is made by the socket, on the very address that it connects to, so
 * a name that resolves differently the next time gains nothing. The JVM's proxy settings are not used. Thread-safe.
 *
 * <p>HTTP may go through the operator's proxy. A proxy resolves names by itself, so it gets only those of the operator. For a tenant, it is asked for a
 * tunnel to the address that was checked.
 */
public final class OutboundGuard {
    /** Where only the proxy knows public names, each lookup may take until a timeout. */
    private static final Duration UNKNOWN_FOR = Duration.ofMinutes(10);

    private static final int MAX_UNKNOWN_NAMES = 1000;

    private final Function<InetAddress, Optional<String>> objections;
    private final @Nullable HttpProxy proxy;
    private final boolean trustsNames;
    private final Map<String, Long> unknownSinceNanos = Caches.ofEntries(MAX_UNKNOWN_NAMES);

    /** @param forwarder the proxy, if it is the other end and so needs the whole URL and its credentials in each request */
    record WebConnection(Socket socket, @Nullable HttpProxy forwarder) {
        WebConnection(Socket socket) {
            this(socket, null);
        }
    }

    @FunctionalInterface
    private interface Way {
        Socket to(InetAddress address, Duration timeout) throws IOException;
    }

    /** @param trustsNames whether the proxy may resolve the names */
    OutboundGuard(Function<InetAddress, Optional<String>> objections, @Nullable HttpProxy proxy, boolean trustsNames) {
        this.objections = objections;
        this.proxy = proxy;
        this.trustsNames = trustsNames;
    }

    public void check(InetAddress address) throws ForbiddenAddressException {
        Optional<String> objection = objections.apply(address);
        if (objection.isPresent()) {
            throw new ForbiddenAddressException(
                    "connections to " + address.getHostAddress() + " are forbidden: " + objection.get());
        }
    }

    /**
     * Connects to the first address of the host that is allowed and answers. The timeout is shared among the addresses, and afterwards
     * bounds each read.
     *
     * @throws ForbiddenAddressException if all addresses of the host are forbidden
     */
    public Socket connect(String host, int port, Duration timeout) throws IOException {
        return firstOf(host, timeout, (address, share) -> connect(new GuardedSocket(), address, port, share));
    }

    private static Socket firstOf(String host, Duration timeout, Way way) throws IOException {
        InetAddress[] addresses = InetAddress.getAllByName(host);
        long end = System.nanoTime() + timeout.toNanos();
        IOException failure = null;
        for (int i = 0; i < addresses.length; i++) {
            try {
                Socket socket = way.to(
                        addresses[i], Duration.ofNanos(end - System.nanoTime()).dividedBy(addresses.length - i));
                socket.setSoTimeout(millis(timeout));
                return socket;
            } catch (IOException e) {
                if (failure == null || failure instanceof ForbiddenAddressException) {
                    failure = e;
                }
            }
        }
        throw failure == null ? new UnknownHostException(host) : failure;
    }

    private static Socket connect(Socket socket, InetAddress address, int port, Duration timeout) throws IOException {
        try {
            socket.connect(new InetSocketAddress(address, port), millis(timeout));
            socket.setTcpNoDelay(true);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Like {@link #connect} for HTTP, which takes the proxy if that serves the host. */
    WebConnection connectWeb(String host, int port, boolean secure, Duration timeout) throws IOException {
        HttpProxy via = proxy;
        if (via == null || !via.serves(host)) {
            return new WebConnection(connect(host, port, timeout));
        }
        if (trustsNames) {
            checkIfKnown(host);
            Socket socket = reach(via, timeout);
            return secure ? new WebConnection(via.tunnel(socket, host, port)) : new WebConnection(socket, via);
        }
        return new WebConnection(firstOf(host, timeout, (address, share) -> {
            check(address);
            return via.serves(address.getHostAddress())
                    ? via.tunnel(reach(via, share), address.getHostAddress(), port)
                    : connect(new GuardedSocket(), address, port, share);
        }));
    }

    /** The proxy for a library that passes it the name of the host; null if the library must connect to the host. */
    @Nullable
    HttpProxy proxyByName(String host) throws ForbiddenAddressException {
        if (proxy == null || !trustsNames || !proxy.serves(host)) {
            return null;
        }
        checkIfKnown(host);
        return proxy;
    }

    private void checkIfKnown(String host) throws ForbiddenAddressException {
        Long since = unknownSinceNanos.get(host);
        if (since != null && System.nanoTime() - since < UNKNOWN_FOR.toNanos()) {
            return;
        }
        try {
            for (InetAddress address : InetAddress.getAllByName(host)) {
                check(address);
            }
        } catch (UnknownHostException e) {
            unknownSinceNanos.put(host, System.nanoTime());
        }
    }

    /** The operator has named the proxy, so a tenant's limits do not apply to its address. */
    private Socket reach(HttpProxy via, Duration timeout) throws IOException {
        try {
            return firstOf(
                    via.host(),
                    timeout,
                    (address, share) -> connect(
                            trustsNames ? new GuardedSocket() : new Socket(Proxy.NO_PROXY),
                            address,
                            via.port(),
                            share));
        } catch (IOException e) {
            throw HttpProxy.unreachable(e);
        }
    }

    /** For libraries that open their connections themselves, as those for LDAP do. {@link Trust#secure} adds TLS to such a socket. */
    public SocketFactory sockets(Duration timeout) {
        return new GuardedSockets(timeout);
    }

    /** At least 1, because a socket takes 0 to mean no limit. */
    private static int millis(Duration duration) {
        return Math.clamp(duration.toMillis(), 1, Integer.MAX_VALUE);
    }

    private final class GuardedSocket extends Socket {
        GuardedSocket() {
            super(Proxy.NO_PROXY);
        }

        @Override
        public void connect(SocketAddress endpoint, int timeout) throws IOException {
            if (!(endpoint instanceof InetSocketAddress target) || target.isUnresolved()) {
                throw new UnknownHostException(String.valueOf(endpoint));
            }
            check(target.getAddress());
            super.connect(target, timeout);
        }
    }

    private final class GuardedSockets extends SocketFactory {
        private final Duration timeout;

        GuardedSockets(Duration timeout) {
            this.timeout = timeout;
        }

        @Override
        public Socket createSocket() {
            return new GuardedSocket();
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return connect(host, port, timeout);
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            return connect(host.getHostAddress(), port, timeout);
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
            throw new IOException("a local address cannot be chosen");
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort)
                throws IOException {
            throw new IOException("a local address cannot be chosen");
        }
    }
}
