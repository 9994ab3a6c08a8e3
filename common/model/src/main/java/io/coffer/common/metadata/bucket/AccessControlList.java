package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;
import java.util.List;

/** The grants on a bucket or an object, which apply in addition to policies. The owner is stored elsewhere. */
public record AccessControlList(List<Grant> grants) {
    /** The most grants in a list, as in Amazon S3. */
    public static final int MAX_GRANTS = 100;

    public AccessControlList {
        if (grants.size() > MAX_GRANTS) {
            throw new IllegalArgumentException("too many grants: " + grants.size());
        }
        grants = List.copyOf(grants);
    }

    /** The permission that a grant gives. */
    public enum Permission {
        READ,
        WRITE,
        READ_ACP,
        WRITE_ACP,
        FULL_CONTROL;

        /** Whether this permission implies the other one. */
        public boolean includes(Permission other) {
            return this == FULL_CONTROL || this == other;
        }

        public ValueMessages.Permission toMessage() {
            return switch (this) {
                case READ -> ValueMessages.Permission.READ;
                case WRITE -> ValueMessages.Permission.WRITE;
                case READ_ACP -> ValueMessages.Permission.READ_ACP;
                case WRITE_ACP -> ValueMessages.Permission.WRITE_ACP;
                case FULL_CONTROL -> ValueMessages.Permission.FULL_CONTROL;
            };
        }

        public static Permission fromMessage(ValueMessages.Permission m) {
            return switch (m) {
                case READ -> Permission.READ;
                case WRITE -> Permission.WRITE;
                case READ_ACP -> Permission.READ_ACP;
                case WRITE_ACP -> Permission.WRITE_ACP;
                case FULL_CONTROL -> Permission.FULL_CONTROL;
                case NO_PERMISSION, UNRECOGNIZED -> throw new IllegalArgumentException("unknown permission");
            };
        }
    }

    /** The recipient of a grant. */
    public sealed interface Grantee {
        /** @param canonicalId the account's canonical id */
        record User(String canonicalId) implements Grantee {}

        /** All senders, including anonymous ones. */
        record AllUsers() implements Grantee {}

        /** All accounts. */
        record AuthenticatedUsers() implements Grantee {}

        /** The group that delivers access logs. */
        record LogDelivery() implements Grantee {}

        static Grantee fromMessage(ValueMessages.GranteeGroup m) {
            return switch (m) {
                case ALL_USERS -> new Grantee.AllUsers();
                case AUTHENTICATED_USERS -> new Grantee.AuthenticatedUsers();
                case LOG_DELIVERY -> new Grantee.LogDelivery();
                case NO_GROUP, UNRECOGNIZED -> throw new IllegalArgumentException("unknown group of grantees");
            };
        }
    }

    public record Grant(Grantee grantee, Permission permission) {
        public ValueMessages.Grant toMessage() {
            ValueMessages.Grant.Builder m = ValueMessages.Grant.newBuilder().setPermission(permission.toMessage());
            switch (grantee) {
                case Grantee.User(String canonicalId) -> m.setCanonicalId(canonicalId);
                case Grantee.AllUsers() -> m.setGroup(ValueMessages.GranteeGroup.ALL_USERS);
                case Grantee.AuthenticatedUsers() -> m.setGroup(ValueMessages.GranteeGroup.AUTHENTICATED_USERS);
                case Grantee.LogDelivery() -> m.setGroup(ValueMessages.GranteeGroup.LOG_DELIVERY);
            }
            return m.build();
        }

        public static Grant fromMessage(ValueMessages.Grant m) {
            Grantee grantee = switch (m.getGranteeCase()) {
                case CANONICAL_ID -> new Grantee.User(m.getCanonicalId());
                case GROUP -> Grantee.fromMessage(m.getGroup());
                case GRANTEE_NOT_SET -> throw new IllegalArgumentException("a grant to nobody");
            };
            return new Grant(grantee, Permission.fromMessage(m.getPermission()));
        }
    }

    public ValueMessages.AccessControlList toMessage() {
        ValueMessages.AccessControlList.Builder m = ValueMessages.AccessControlList.newBuilder();
        grants.forEach(grant -> m.addGrants(grant.toMessage()));
        return m.build();
    }

    public static AccessControlList fromMessage(ValueMessages.AccessControlList m) {
        return new AccessControlList(
                m.getGrantsList().stream().map(Grant::fromMessage).toList());
    }
}
