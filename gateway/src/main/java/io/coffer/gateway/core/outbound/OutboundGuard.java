package io.coffer.gateway.core.outbound;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import javax.net.SocketFactory;

/**
 * Makes sockets that refuse to connect to a forbidden address. The check is made by the socket, on the very address that it connects to, so
 * a name that resolves differently the next time gains nothing. The JVM's proxy settings are not used. Thread-safe.
 */
public final class OutboundGuard {
    private final Function<InetAddress, Optional<String>> objections;

    OutboundGuard(Function<InetAddress, Optional<String>> objections) {
        this.objections = objections;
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
        InetAddress[] addresses = InetAddress.getAllByName(host);
        long end = System.nanoTime() + timeout.toNanos();
        IOException failure = null;
        for (int i = 0; i < addresses.length; i++) {
            Socket socket = new GuardedSocket();
            try {
                Duration share = Duration.ofNanos(end - System.nanoTime()).dividedBy(addresses.length - i);
                socket.connect(new InetSocketAddress(addresses[i], port), millis(share));
                socket.setSoTimeout(millis(timeout));
                socket.setTcpNoDelay(true);
                return socket;
            } catch (IOException e) {
                socket.close();
                if (failure == null || failure instanceof ForbiddenAddressException) {
                    failure = e;
                }
            }
        }
        throw failure == null ? new UnknownHostException(host) : failure;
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
