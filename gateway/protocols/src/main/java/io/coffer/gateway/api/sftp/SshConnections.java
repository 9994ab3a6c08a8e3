package io.coffer.gateway.api.sftp;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.gateway.access.identity.SshKeys;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.RequestPlaces;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.sender.Identity;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.apache.sshd.common.AttributeRepository.AttributeKey;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.server.session.ServerSession;
import org.jspecify.annotations.Nullable;

/** Follows each connection from its arrival through its login to its end, limits the connections, and audits the logins. Thread-safe. */
final class SshConnections implements SessionListener, Measured {
    /** The limits on connections that have not logged in. */
    private static final int MAX_STRANGERS = 512;

    private static final int MAX_STRANGERS_OF_ADDRESS = 64;
    private static final AttributeKey<Connection> CONNECTION = new AttributeKey<>();

    private final SftpServer.Dependencies dependencies;
    private final MetricSet metrics = new MetricSet();
    private final LongAdder accepted =
            metrics.labelled("result", "accepted").counter("coffer.sftp.logins", "Logins to SFTP");
    private final LongAdder refused =
            metrics.labelled("result", "refused").counter("coffer.sftp.logins", "Logins to SFTP");
    private final AtomicInteger open = new AtomicInteger();
    private final RequestPlaces places;

    /** The address of each connection that has not logged in. Guarded by itself. */
    private final List<Party> strangers = new ArrayList<>();

    /** The library calls for one connection at a time, except for its end. */
    private static final class Connection {
        final ClientInfo peer;
        final Party address;
        volatile RequestPlaces.Place place = RequestPlaces.Place.NONE;

        /** The last accepted attempt. It counts only once the library reports the login, because a key is also accepted before its signature. */
        volatile @Nullable Attempt attempt;

        /** Clients offer all their keys in turn, so a refused key is recorded only if no login follows. */
        volatile @Nullable AuditEvent refusedKey;

        Connection(InetSocketAddress client) {
            // SSH is encrypted, so policies that demand a secure transport allow it.
            this.peer = new ClientInfo(client, "");
            this.address = Party.at(client.getAddress(), "");
        }
    }

    private record Attempt(S3Bridge.Proof proof, Identity identity, AuditEvent.Builder event) {}

    private interface Check {
        S3Bridge.Proof run() throws RequestException;
    }

    SshConnections(SftpServer.Dependencies dependencies, int places) {
        this.dependencies = dependencies;
        this.places = new RequestPlaces(places, _ -> "");
        metrics.gauge("coffer.sftp.connections", "Open connections of SFTP clients", open::get);
    }

    /** An exception makes the library close the connection. */
    @Override
    public void sessionCreated(Session session) {
        Connection connection = new Connection((InetSocketAddress) session.getRemoteAddress());
        synchronized (strangers) {
            if (strangers.size() >= MAX_STRANGERS
                    || Collections.frequency(strangers, connection.address) >= MAX_STRANGERS_OF_ADDRESS) {
                throw new IllegalStateException("too many connections have not logged in");
            }
            strangers.add(connection.address);
        }
        connection.place = () -> {
            synchronized (strangers) {
                strangers.remove(connection.address);
            }
        };
        open.incrementAndGet();
        session.setAttribute(CONNECTION, connection);
        session.addCloseFutureListener(_ -> end(connection));
    }

    boolean checkPassword(String name, String password, ServerSession session) {
        Connection connection = session.getAttribute(CONNECTION);
        AuditEvent.Builder event = event(connection, name).detail("method", "password");
        InetAddress client = connection.peer.address().getAddress();
        AuditEvent refusal =
                attempt(connection, event, () -> dependencies.logins().withPassword(client, name, password));
        if (refusal != null) {
            connection.refusedKey = null;
            recordRefusal(refusal);
        }
        return refusal == null;
    }

    boolean checkKey(String name, PublicKey offered, ServerSession session) {
        Connection connection = session.getAttribute(CONNECTION);
        String key = SshKeys.textOf(offered);
        AuditEvent.Builder event =
                event(connection, name).detail("method", "ssh-key").detail("fingerprint", SshKeys.fingerprint(key));
        AuditEvent refusal =
                attempt(connection, event, () -> dependencies.logins().withKey(name, key));
        connection.refusedKey = refusal;
        return refusal == null;
    }

    private AuditEvent.Builder event(Connection connection, String name) {
        RequestIds.Ids ids = dependencies.ids().next();
        return AuditEvent.begin(AuditEvent.Api.SFTP, ids.requestId(), ids.nowMillis(), connection.peer.address())
                .operation("Login")
                .login()
                .claimed(name);
    }

    /** Returns the refusal, or null if the proof is good. */
    private @Nullable AuditEvent attempt(Connection connection, AuditEvent.Builder event, Check check) {
        connection.attempt = null;
        try (Turns.Turn _ = dependencies.logins().identities().shares().logins().enter(connection.address)) {
            S3Bridge.Proof proof = check.run();
            connection.attempt = new Attempt(proof, proof.check(), event);
            return null;
        } catch (RequestException e) {
            return event.refused(e);
        }
    }

    @Override
    public void sessionEvent(Session session, Event event) {
        if (event != Event.Authenticated) {
            return;
        }
        Connection connection = session.getAttribute(CONNECTION);
        Attempt attempt = Objects.requireNonNull(connection.attempt);
        connection.refusedKey = null;
        attempt.event().by(attempt.identity());
        try {
            swap(connection, places.take(attempt.identity(), null));
            accepted.increment();
            dependencies.audit().record(attempt.event().succeeded(200));
        } catch (RequestException e) {
            recordRefusal(attempt.event().refused(e));
            session.close(true);
        }
        if (session.isClosing()) {
            swap(connection, RequestPlaces.Place.NONE);
        }
    }

    /** Returns the sender behind a connection that has logged in. */
    S3Bridge.Sender senderOf(Session session) {
        Connection connection = session.getAttribute(CONNECTION);
        return new S3Bridge.Sender(
                AuditEvent.Api.SFTP,
                connection.peer,
                Objects.requireNonNull(connection.attempt).proof());
    }

    /** Each SFTP session takes a place besides that of its connection. */
    RequestPlaces places() {
        return places;
    }

    private void end(Connection connection) {
        open.decrementAndGet();
        swap(connection, RequestPlaces.Place.NONE);
        AuditEvent refusal = connection.refusedKey;
        if (refusal != null) {
            recordRefusal(refusal);
        }
    }

    private static void swap(Connection connection, RequestPlaces.Place next) {
        synchronized (connection) {
            connection.place.close();
            connection.place = next;
        }
    }

    private void recordRefusal(AuditEvent refusal) {
        refused.increment();
        dependencies.audit().record(refusal);
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
