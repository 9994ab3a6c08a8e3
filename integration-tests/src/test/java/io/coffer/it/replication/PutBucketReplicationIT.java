package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.admin;
import static io.coffer.it.replication.ReplicationSetup.awaitState;
import static io.coffer.it.replication.ReplicationSetup.configure;
import static io.coffer.it.replication.ReplicationSetup.findings;
import static io.coffer.it.replication.ReplicationSetup.lockable;
import static io.coffer.it.replication.ReplicationSetup.markers;
import static io.coffer.it.replication.ReplicationSetup.ok;
import static io.coffer.it.replication.ReplicationSetup.put;
import static io.coffer.it.replication.ReplicationSetup.remote;
import static io.coffer.it.replication.ReplicationSetup.rule;
import static io.coffer.it.replication.ReplicationSetup.status;
import static io.coffer.it.replication.ReplicationSetup.tag;
import static io.coffer.it.replication.ReplicationSetup.user;
import static io.coffer.it.replication.ReplicationSetup.versioned;
import static io.coffer.it.replication.ReplicationSetup.versions;
import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(StoreExtension.class)
class PutBucketReplicationIT {
    private static final String ALL = "<Filter/>" + markers("Enabled");

    private static String status(Store store, String bucket, String key) {
        return String.valueOf(
                store.request("HEAD", "/" + bucket + "/" + key).send().header("x-amz-replication-status"));
    }

    @Test
    void theRuleWithTheHighestPriorityDecidesAndReplicasAreNotSentOn(Store store) {
        String source = versioned(store);
        String second = versioned(store);
        String third = versioned(store);
        put(store, source, "docs/existing", "1");
        ok(configure(store, second, rule(third, ALL)));
        ok(configure(
                store,
                source,
                rule(second, "<Priority>1</Priority><Filter><Prefix>docs/</Prefix></Filter>" + markers("Enabled")),
                rule(second, "<Priority>2</Priority><Filter><Prefix>docs/kept</Prefix></Filter>" + markers("Disabled")),
                rule(
                        second,
                        "<Priority>3</Priority><Filter><Tag><Key>t</Key><Value>yes</Value></Tag></Filter>"
                                + markers("Disabled"))));
        for (String key : List.of("docs/kept", "docs/hidden", "other")) {
            put(store, source, key, "2");
        }
        tag(store, source, "tagged", put(store, source, "tagged", "3"), "yes");
        store.s3().deleteObject(delete -> delete.bucket(source).key("docs/kept"));
        store.s3().deleteObject(delete -> delete.bucket(source).key("docs/hidden"));
        awaitState(store, source, "current");
        awaitState(store, second, "current");

        assertThat(store.request("GET", "/" + second).send().elements("Key"))
                .containsExactly("docs/existing", "docs/kept", "tagged");
        assertThat(versions(store, third)).isEmpty();
        assertThat(List.of(
                        status(store, source, "tagged"),
                        status(store, second, "tagged"),
                        status(store, source, "other")))
                .containsExactly("COMPLETED", "REPLICA", "null");
        assertThat(findings(store, source)).isEmpty();
    }

    @Test
    void theFirstFormSendsMarkersAndExistingObjectsCanBeLeftOut(Store store) {
        String source = versioned(store);
        String copy = versioned(store);
        put(store, source, "before", "1");
        ok(
                configure(
                        store,
                        source,
                        rule(
                                copy,
                                "<Prefix></Prefix><ExistingObjectReplication><Status>Disabled</Status></ExistingObjectReplication>")));
        put(store, source, "later", "2");
        store.s3().deleteObject(delete -> delete.bucket(source).key("later"));
        awaitState(store, source, "current");

        assertThat(versions(store, copy)).isEqualTo(versions(store, source).subList(1, 3));
        assertThat(status(store, source, "before")).isEqualTo("null");
    }

    @Test
    void aConfigurationThatCannotWorkIsRefusedWithItsCause(Store store) {
        String source = lockable(store);
        String good = lockable(store);
        try (Store other = store.newAccount()) {
            String closed = remote(store, store);
            admin(store, "PUT", "remotes/" + closed, Map.of("accounts", other.accountId()));
            Map<String, String> causes = Map.of(
                    rule(store.newBucket(), ALL),
                    "must have versioning enabled",
                    rule(versioned(store), ALL),
                    "must have Object Lock enabled",
                    rule(source, ALL),
                    "the source bucket itself",
                    rule(lockable(other), ALL),
                    "same account",
                    rule("nowhere/bucket", ALL),
                    "there is no remote 'nowhere'",
                    rule(closed + "/" + good, ALL),
                    "for the bucket's account",
                    rule(remote(store, store) + "/missing-bucket", ALL),
                    "NoSuchBucket",
                    rule(good, "<Filter/>"),
                    "DeleteMarkerReplication must be specified",
                    rule(good, ALL) + rule(good, ALL),
                    "duplicate priority",
                    rule(good, "<Prefix>a</Prefix>") + rule(good, "<Prefix>ab</Prefix>"),
                    "overlapping prefixes");
            causes.forEach((rules, cause) -> assertThat(
                            assertRefused(400, "InvalidRequest", configure(store, source, rules))
                                    .element("Message"))
                    .contains(cause));
        }
        assertRefused(400, "InvalidArgument", configure(store, source, rule("a/b/c", ALL)));
        assertRefused(400, "InvalidRequest", configure(store, store.newBucket(), rule(good, ALL)));
        assertRefused(
                404,
                "ReplicationConfigurationNotFoundError",
                store.request("GET", "/" + source + "?replication").send());
    }

    @Test
    void itsAuthorCannotGetRoundADenialOfSomeKeysOrOfLocks(Store store) {
        String source = lockable(store);
        String copy = lockable(store);
        String allow =
                "{'Effect':'Allow','Action':'s3:*','Resource':'*'},{'Effect':'Deny','Action':'s3:%s','Resource':'arn:aws:s3:::%s'%s}";
        String tagged = ",'Condition':{'StringEquals':{'s3:ExistingObjectTag/t':'secret'}}";
        for (String policy : List.of(
                allow.formatted("GetObject", source + "/secret/*", ""),
                allow.formatted("GetObject", source + "/secret/*", tagged),
                allow.formatted("PutObject", copy + "/secret/*", ""),
                allow.formatted("PutObjectRetention", copy + "/secret/*", ""),
                allow.formatted("PutObjectAcl", copy + "/secret/*", ""))) {
            try (Store author = user(store, policy)) {
                assertRefused(403, "AccessDenied", configure(author, source, rule(copy, ALL)));
                ok(configure(author, source, rule(copy, "<Prefix>open/</Prefix>")));
            }
        }
    }

    @Test
    void itsAuthorMustBeAllowedToReadTheSourceAndToWriteTheDestination(Store store) {
        String source = versioned(store);
        String copy = versioned(store);
        String allow =
                "{'Effect':'Allow','Action':'s3:*','Resource':'*'},{'Effect':'Deny','Action':'%s','Resource':'arn:aws:s3:::%s/*'}";
        try (Store blind = user(store, allow.formatted("s3:GetObject", source));
                Store reader = user(store, allow.formatted("s3:PutObject", copy));
                Store allowed = user(store, allow.formatted("s3:PutObject", source))) {
            assertRefused(403, "AccessDenied", configure(blind, source, rule(copy, ALL)));
            assertRefused(403, "AccessDenied", configure(reader, source, rule(copy, ALL)));
            ok(configure(allowed, source, rule(copy, ALL)));
        }
    }
}
