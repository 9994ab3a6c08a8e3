package io.coffer.gateway.feature.inventory;

import io.coffer.common.id.AccountId;
import io.coffer.common.lifecycle.LifecycleDay;
import io.coffer.common.lifecycle.LifecycleRules;
import io.coffer.common.metadata.bucket.AccessControlList;
import io.coffer.common.metadata.bucket.AccessControlList.Grantee;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.replica.ReplicationRules;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.grants.Owners;
import io.coffer.gateway.access.request.PublicBlocks;
import io.coffer.gateway.core.acl.AclMode;
import io.coffer.gateway.core.acl.AclRules;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.core.xml.AccessControlPolicy;
import io.coffer.gateway.core.xml.InventoryConfiguration;
import io.coffer.gateway.core.xml.InventoryConfiguration.Field;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Turns versions into the lines of one report, with Amazon's columns and words. Used by one thread. */
final class ReportRows {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final String GROUPS = "http://acs.amazonaws.com/groups/";

    private final MetadataService metadata;
    private final InstantSource clock;
    private final Bucket bucket;
    private final boolean allVersions;
    private final List<Field> fields;
    private final Switches switches;
    private final @Nullable LifecycleRules lifecycle;
    private final ReplicationRules replication;
    private final @Nullable AccessControlList ofBucket;
    private final Map<AccountId, String> canonicalIds = new HashMap<>();

    ReportRows(Inventories.Dependencies dependencies, Bucket bucket, InventoryConfiguration configuration)
            throws RequestException {
        this.metadata = dependencies.metadata();
        this.clock = dependencies.clock();
        this.bucket = bucket;
        allVersions = configuration.allVersions();
        fields = configuration.fields().stream().sorted().toList();
        switches = dependencies.switches().ofBucket(bucket);
        lifecycle = dependencies.lifecycle().of(bucket);
        replication = Subscriptions.of(dependencies.documents(), bucket).replication();
        ofBucket = dependencies.facts().acl(bucket);
    }

    /** The names of the columns, as the manifest has them. */
    String schema() {
        return "Bucket, Key" + (allVersions ? ", VersionId, IsLatest, IsDeleteMarker" : "")
                + fields.stream().map(field -> ", " + field.label()).collect(Collectors.joining());
    }

    boolean includes(ObjectVersion version) {
        return allVersions || version.latest() && !version.deleteMarker();
    }

    /** Every value is quoted, and the key is percent-encoded. */
    void append(ObjectVersion version, StringBuilder line) throws RequestException {
        line.append('"').append(bucket.name()).append('"');
        column(line, UriEncoding.path(version.key()));
        if (allVersions) {
            column(line, version.nullVersion() ? "" : version.version().toString());
            column(line, Boolean.toString(version.latest()));
            column(line, Boolean.toString(version.deleteMarker()));
        }
        for (Field field : fields) {
            boolean ofMarkers =
                    field == Field.LAST_MODIFIED_DATE || field == Field.OWNER || field == Field.REPLICATION_STATUS;
            column(line, version.deleteMarker() && !ofMarkers ? "" : value(field, version));
        }
        line.append('\n');
    }

    private static void column(StringBuilder line, String value) {
        line.append(",\"").append(value.replace("\"", "\"\"")).append('"');
    }

    private String value(Field field, ObjectVersion version) throws RequestException {
        VersionLock lock = version.attributes().lock();
        Encryption encryption = version.attributes().encryption();
        return switch (field) {
            case SIZE -> Long.toString(version.size());
            case LAST_MODIFIED_DATE -> time(version.modifiedMillis() - Math.floorMod(version.modifiedMillis(), 1000));
            case ETAG -> version.etag();
            case STORAGE_CLASS ->
                version.attributes().headers().getOrDefault(StorageClasses.HEADER, StorageClasses.STANDARD);
            case IS_MULTIPART_UPLOADED -> Boolean.toString(version.parts() > 0);
            case REPLICATION_STATUS -> Objects.toString(replication.status(version), "");
            case ENCRYPTION_STATUS ->
                encryption == null
                        ? "NOT-SSE"
                        : switch (encryption.method()) {
                            case STORE_KEY -> "SSE-S3";
                            case MANAGED_KEY -> "SSE-KMS";
                            case CUSTOMER_KEY -> "SSE-C";
                        };
            case RETAIN_UNTIL_DATE -> lock.mode() == null ? "" : time(lock.retainedUntil(clock.millis()));
            case LOCK_MODE -> lock.mode() == null ? "" : lock.mode().name();
            case LEGAL_HOLD_STATUS -> lock.hold() ? "ON" : lock.released() ? "OFF" : "";
            case EVENT_HOLD_STATUS ->
                lock.eventHold() == null ? "" : lock.eventHold().status();
            case EVENT_HOLD_DURATION ->
                lock.holdDuration() == null
                        ? ""
                        : Integer.toString(lock.holdDuration().nominalDays());
            case ACCESS_TIER -> "";
            case BUCKET_KEY_STATUS -> encryption != null && encryption.bucketKey() ? "ENABLED" : "DISABLED";
            case CHECKSUM_ALGORITHM ->
                version.checksum() == null ? "" : version.checksum().algorithm().name();
            case ACCESS_CONTROL_LIST -> grants(version);
            case OWNER -> owner(version);
            case EXPIRATION_DATE -> expiration(version);
        };
    }

    private static String time(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis));
    }

    private String expiration(ObjectVersion version) {
        LifecycleRules.Due due = lifecycle == null || !version.latest()
                ? null
                : lifecycle.expiration(
                        new LifecycleRules.Facts(
                                version.key(),
                                version.size(),
                                version.attributes().tags(),
                                version.writtenMillis()),
                        LifecycleDay.REAL);
        return due == null ? "" : time(due.millis());
    }

    /** The owner that GetObjectAcl names. */
    private String owner(ObjectVersion version) throws RequestException {
        AccountId owner = hasOwnGrants() ? version.owner() : bucket.owner();
        String known = canonicalIds.get(owner);
        if (known == null) {
            known = new Owners(metadata, Identity.ANONYMOUS, Set.of(owner)).canonicalId(owner);
            canonicalIds.put(owner, known);
        }
        return known;
    }

    private boolean hasOwnGrants() {
        return AccessLists.aclsApply(bucket, switches) && switches.get(Switch.ACL_MODE) != AclMode.BUCKET_ONLY;
    }

    /** The grants that GetObjectAcl shows, as JSON in Base64. */
    private String grants(ObjectVersion version) throws RequestException {
        AccessControlList stored =
                hasOwnGrants() ? version.attributes().acl() : AccessLists.aclsApply(bucket, switches) ? ofBucket : null;
        AccessControlList acl =
                stored == null ? AccessControlPolicy.ofOwner(owner(version)).acl() : stored;
        ObjectNode json = JsonMapper.shared()
                .createObjectNode()
                .put("version", "2022-11-10")
                .put("status", "AVAILABLE");
        ArrayNode grants = json.putArray("grants");
        for (AccessControlList.Grant grant :
                (PublicBlocks.isDenied(switches) ? AclRules.withoutPublic(acl) : acl).grants()) {
            ObjectNode one = switch (grant.grantee()) {
                case Grantee.User(String id) -> grants.addObject().put("canonicalId", id);
                case Grantee.AllUsers() -> grants.addObject().put("uri", GROUPS + "global/AllUsers");
                case Grantee.AuthenticatedUsers() ->
                    grants.addObject().put("uri", GROUPS + "global/AuthenticatedUsers");
                case Grantee.LogDelivery() -> grants.addObject().put("uri", GROUPS + "s3/LogDelivery");
            };
            one.put("permission", grant.permission().name()).put("type", one.has("uri") ? "Group" : "CanonicalUser");
        }
        return Base64.getEncoder().encodeToString(JsonMapper.shared().writeValueAsBytes(json));
    }
}
