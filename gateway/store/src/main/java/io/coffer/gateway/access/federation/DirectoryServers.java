package io.coffer.gateway.access.federation;

import com.google.common.base.Throwables;
import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.ExtendedResult;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPConnectionOptions;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.extensions.StartTLSExtendedRequest;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.core.outbound.OutboundGuard;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Opens connections to the first server of a directory that answers. Nothing is kept open, so a directory may start or restart at any time. Thread-safe. */
final class DirectoryServers {
    private static final int LDAP_PORT = 389;
    private static final int LDAPS_PORT = 636;
    private static final int MAX_MESSAGE_BYTES = 1 << 20;

    /** The results that are about one server and not about the request. */
    private static final Set<ResultCode> TROUBLE = Set.of(
            ResultCode.BUSY,
            ResultCode.UNAVAILABLE,
            ResultCode.TIMEOUT,
            ResultCode.TIME_LIMIT_EXCEEDED,
            ResultCode.SERVER_DOWN,
            ResultCode.CONNECT_ERROR,
            ResultCode.DECODING_ERROR,
            ResultCode.LOCAL_ERROR);

    private final DirectorySettings settings;
    private final List<URI> servers;
    private final OutboundGuard guard;
    private final Trust trust;

    /** The server that answered last. It is tried first, so that not every login waits for one that is down. */
    private volatile int preferred;

    DirectoryServers(DirectorySettings settings, OutboundGuard guard, Trust trust) {
        this.settings = settings;
        this.servers = settings.addresses();
        this.guard = guard;
        this.trust = trust;
    }

    /** A request to the directory that may be repeated at another server. */
    @FunctionalInterface
    interface Call<T> {
        T on(LDAPConnection connection) throws LDAPException;
    }

    /** @param bindDn the entry that each of its connections binds as; empty for none */
    Conversation begin(String bindDn, String password) {
        return new Conversation(bindDn, password);
    }

    /** Calls on one connection, which moves to the next server when its own fails, hangs or is busy. For one thread. */
    final class Conversation implements AutoCloseable {
        private final String bindDn;
        private final String password;
        private int index = preferred;
        private @Nullable LDAPConnection connection;

        private Conversation(String bindDn, String password) {
            this.bindDn = bindDn;
            this.password = password;
        }

        /**
         * Tries each server at most once.
         *
         * @throws LDAPException if a server refuses the call itself
         * @throws IOException if no server answers it
         */
        <T> T ask(Call<T> call) throws LDAPException, IOException {
            List<String> problems = new ArrayList<>();
            while (problems.size() < servers.size()) {
                try {
                    T answer = call.on(connected());
                    preferred = index;
                    return answer;
                } catch (LDAPException e) {
                    if (connection != null && !TROUBLE.contains(e.getResultCode())) {
                        preferred = index;
                        throw e;
                    }
                    problems.add(servers.get(index) + ": " + failure(e).getMessage());
                    close();
                    index = (index + 1) % servers.size();
                }
            }
            throw new IOException(String.join("; ", problems));
        }

        private LDAPConnection connected() throws LDAPException, IOException {
            if (connection != null) {
                return connection;
            }
            LDAPConnection opened = connect(servers.get(index));
            try {
                if (!bindDn.isEmpty()) {
                    bind(opened, bindDn, password);
                }
            } catch (LDAPException e) {
                opened.close();
                if (TROUBLE.contains(e.getResultCode())) {
                    throw e;
                }
                throw new IOException("bind-dn can't log in: " + failure(e).getMessage(), e);
            }
            connection = opened;
            return opened;
        }

        @Override
        public void close() {
            if (connection != null) {
                connection.close();
                connection = null;
            }
        }
    }

    /** A connection that is not bound yet. It is encrypted unless the operator has said otherwise. */
    private LDAPConnection connect(URI server) throws LDAPException {
        boolean ldaps = server.getScheme().equals("ldaps");
        int port = server.getPort() > 0 ? server.getPort() : ldaps ? LDAPS_PORT : LDAP_PORT;
        String host = server.getHost().replaceAll("[\\[\\]]", "");
        DirectorySockets sockets = new DirectorySockets(guard, trust, host, ldaps, settings.timeout());
        LDAPConnection connection = new LDAPConnection(sockets, options(), host, port);
        try {
            if (!ldaps && !settings.plain()) {
                ExtendedResult result = connection.processExtendedOperation(new StartTLSExtendedRequest(sockets));
                if (!result.getResultCode().equals(ResultCode.SUCCESS)) {
                    throw new LDAPException(result);
                }
            }
            return connection;
        } catch (LDAPException e) {
            connection.close();
            throw e;
        }
    }

    private LDAPConnectionOptions options() {
        int millis = Math.clamp(settings.timeout().toMillis(), 1, Integer.MAX_VALUE);
        LDAPConnectionOptions options = new LDAPConnectionOptions();
        options.setUseSynchronousMode(true);
        // The sockets have their own timeouts, for connecting and for each read of the handshake. This one ends a
        // handshake that only creeps.
        options.setConnectTimeoutMillis(Math.clamp(2L * millis, 1, Integer.MAX_VALUE));
        options.setResponseTimeoutMillis(millis);
        options.setExtendedOperationResponseTimeoutMillis(StartTLSExtendedRequest.STARTTLS_REQUEST_OID, millis);
        options.setMaxMessageSize(MAX_MESSAGE_BYTES);
        // A referral could lead to any host, with the password.
        options.setFollowReferrals(false);

        return options;
    }

    /** The library's own messages repeat the whole chain of causes; the innermost one says what an operator needs. */
    static IOException failure(LDAPException e) {
        Throwable cause = Throwables.getRootCause(e);
        return new IOException(e.getResultCode().getName() + " (" + cause.getMessage() + ")", e);
    }

    /** A directory may keep white space around a password, so the given form is tried if the stripped one is wrong. */
    static BindResult bind(LDAPConnection connection, String dn, String password) throws LDAPException {
        List<String> candidates = SecretText.candidates(password);
        try {
            return connection.bind(dn, candidates.getFirst());
        } catch (LDAPException e) {
            if (candidates.size() == 1 || !e.getResultCode().equals(ResultCode.INVALID_CREDENTIALS)) {
                throw e;
            }
            return connection.bind(dn, candidates.getLast());
        }
    }
}
