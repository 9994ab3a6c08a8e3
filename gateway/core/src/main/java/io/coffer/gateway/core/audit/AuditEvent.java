package io.coffer.gateway.core.audit;

import io.coffer.common.metadata.account.Account;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One request, as the audit log tells of it. Texts may hold what a client wrote, of any length: the log shortens and escapes them. They must
 * not hold a secret, a password, a token or a signature. A text that is not known is empty.
 *
 * <p>A pipeline calls {@link #begin} when a request arrives, fills in what it learns on the way, and records the result:
 *
 * <pre>{@code
 * AuditEvent.Builder event = AuditEvent.begin(Api.IAM, requestId, clock.millis(), exchange.peer().address());
 * event.by(identity).operation("CreateUser").target(arn).detail("path", path);
 * audit.record(event.succeeded(200)); // or event.refused(exception)
 * }</pre>
 *
 * @param timeMillis when the request arrived, in milliseconds since 1970
 * @param series which kind of record it is
 * @param operation its name in its protocol, such as {@code CreateUser}
 * @param target the request's target: an ARN, a name, or a path without its query
 * @param source the client's IP address
 * @param status the HTTP status of the response
 * @param code the error code; empty if the request succeeded
 * @param why the request was refused, in words for the operator
 * @param details a few named values that say what was changed, in the order in which they were given
 */
public record AuditEvent(
        long timeMillis,
        Series series,
        String requestId,
        Api api,
        String operation,
        String target,
        Who who,
        String source,
        int status,
        String code,
        String why,
        Map<String, String> details) {
    private static final int FIRST_SERVER_ERROR = 500;
    private static final Set<Integer> EVERYDAY = Set.of(304, 404, 412, 416);

    public AuditEvent {
        details = Collections.unmodifiableMap(new LinkedHashMap<>(details));
    }

    /** The interface at which a request arrived. */
    public enum Api {
        S3,
        ADMIN,
        IAM,
        STS,
        MINIO,
        KEYSTONE,
        SWIFT,
        SFTP,
        DELIVERY,
        WEBSITE
    }

    /** How a request ended. */
    public enum Outcome {
        SUCCEEDED,
        /** The request was not allowed or not valid, and changed nothing. */
        REFUSED,
        /** The server could not finish the request, so a change may or may not have been made. */
        FAILED
    }

    /**
     * The sender of a request.
     *
     * @param tenant the account's tenant; empty if it has none
     * @param account the name of the account, if the sender has proven who it is
     * @param principal the ARN of the user, session or account
     * @param accessKey the id of the key that signed the request
     * @param claimed the name or key id that a sender gave without proving it, as in a failed login
     */
    public record Who(String tenant, String account, String principal, String accessKey, String claimed) {
        public static final Who NOBODY = new Who("", "", "", "", "");

        public static Who of(Identity identity) {
            return identity instanceof Identity.Signed signed
                    ? new Who(
                            signed.tenant(),
                            signed.account().name(),
                            signed.principal().arn(),
                            signed.accessKey(),
                            "")
                    : NOBODY;
        }

        /** Whether the sender has proven who it is. */
        public boolean isKnown() {
            return !account.isEmpty() || !principal.isEmpty();
        }
    }

    public static Builder begin(Api api, String requestId, long timeMillis, InetSocketAddress source) {
        return new Builder(api, requestId, timeMillis, source);
    }

    /** Whether this answer about an object is no refusal: not modified, not found, a condition that does not hold, nothing in the range. */
    public static boolean isEveryday(int status) {
        return EVERYDAY.contains(status);
    }

    /** Whether a request with this answer was refused or has failed. */
    public static boolean isError(int status) {
        return status >= 400 && !isEveryday(status);
    }

    public Outcome outcome() {
        if (code.isEmpty()) {
            return Outcome.SUCCEEDED;
        }
        return status >= FIRST_SERVER_ERROR ? Outcome.FAILED : Outcome.REFUSED;
    }

    /** Collects what is learnt about a request while it is answered. Used by the request's own thread. */
    public static final class Builder {
        private final Api api;
        private final String requestId;
        private final long timeMillis;
        private final InetSocketAddress source;
        private final Map<String, String> details = new LinkedHashMap<>();
        private String operation = "None";
        private String target = "";
        private Who who = Who.NOBODY;
        private boolean login;
        private boolean harmless;
        private boolean deletion;

        private Builder(Api api, String requestId, long timeMillis, InetSocketAddress source) {
            this.api = api;
            this.requestId = requestId;
            this.timeMillis = timeMillis;
            this.source = source;
            this.login = api == Api.STS;
        }

        public Builder operation(String name) {
            this.operation = name;
            return this;
        }

        public Builder target(String name) {
            this.target = name;
            return this;
        }

        /** Names the sender of a signed request. An anonymous identity changes nothing. */
        public Builder by(Identity identity) {
            return identity instanceof Identity.Signed ? by(Who.of(identity)) : this;
        }

        /** Names a sender that has proven who it is without a key, with a password or a token for example. */
        public Builder by(Account account, String principal) {
            return by(new Who(account.tenant(), account.name(), principal, "", ""));
        }

        public Builder by(Who sender) {
            this.who = sender;
            return this;
        }

        /** Notes who the sender says it is, before that is checked. A later {@code by} replaces it. */
        public Builder claimed(String nameOrKey) {
            return by(new Who("", "", "", "", nameOrKey));
        }

        /** Adds a named value, unless it is null or empty. */
        public Builder detail(String name, @Nullable Object value) {
            String text = value == null ? "" : value.toString();
            if (!text.isEmpty()) {
                details.put(name, text);
            }
            return this;
        }

        /** Says that the request asks for temporary credentials, as all requests of STS do. */
        public Builder login() {
            this.login = true;
            return this;
        }

        /** Says that the request is no administrative change, so that its failure is not recorded among the changes. */
        public Builder changesNothing() {
            this.harmless = true;
            return this;
        }

        /** Puts the event among the deletions of objects, whatever its outcome. */
        public Builder deletion() {
            this.deletion = true;
            return this;
        }

        public AuditEvent succeeded(int status) {
            return end(status, "", "");
        }

        /** The event of a request that ended with an error; its reason is the one for the operator, or else the message. */
        public AuditEvent refused(RequestException refusal) {
            String key = refusal.details().get("AWSAccessKeyId");
            if (key != null && who.equals(Who.NOBODY)) {
                claimed(key);
            }
            return refused(refusal.error().status(), refusal.error().code(), refusal.reason());
        }

        /** The event of a request that ended with an error. With a status of 500 or more, its outcome is {@link Outcome#FAILED}. */
        public AuditEvent refused(int status, String code, String why) {
            return end(status, code.isEmpty() ? "Error" : code, why);
        }

        private AuditEvent end(int status, String code, String why) {
            String address = source.getAddress() == null
                    ? source.getHostString()
                    : source.getAddress().getHostAddress();
            return new AuditEvent(
                    timeMillis,
                    series(status, code),
                    requestId,
                    api,
                    operation,
                    target,
                    who,
                    address,
                    status,
                    code,
                    why,
                    details);
        }

        private Series series(int status, String code) {
            if (deletion) {
                return Series.DELETIONS;
            }
            if (code.isEmpty()) {
                return login ? Series.SESSIONS : Series.CHANGES;
            }
            if (!who.isKnown()) {
                return Series.STRANGERS;
            }
            return status >= FIRST_SERVER_ERROR && !login && !harmless ? Series.CHANGES : Series.REFUSALS;
        }
    }
}
