package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Sites;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.feature.replication.adopt.Adoptions;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.remote.Remote;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Replication from buckets whose policies name sites. No remote is called. */
final class ResidencyTest extends AdminFixture {
    private final BucketService buckets = replications.site().subscriptions().buckets();

    @BeforeEach
    void create() throws Exception {
        ProtectionScheme one = new ProtectionScheme.Replicated(1);
        for (String sites : List.of("bonn", "bonn,oslo")) {
            group.execute(new ProtectionCommand.CreatePolicy(
                    new ProtectionPolicy(sites.replace(',', '-'), one, one, 0, null, Sites.parse(sites))));
        }
        for (String name : List.of("records", "near", "anywhere")) {
            buckets.set(group.given().bucket(name, ROOT), new BucketSetting.Versions(Versioning.ENABLED));
        }
        convert("records", "bonn-oslo");
        convert("near", "bonn");
        remotes.put(remotes.sealed(
                new Remote("west", "https://s3.west.test", "eu-1", false, "", List.of("*"), 0, "KEY", ""), "s"));
    }

    private void convert(String bucket, String policy) throws Exception {
        buckets.convert(group.bucket(bucket), policy);
    }

    private void replicate(String bucket, String to, String prefix) throws Exception {
        replications.set(
                group.bucket(bucket), RemoteBucket.parse(to), List.of(ReplicationRule.ofAll(to, prefix)), null);
    }

    private void assertRefused(String bucket, String to, String prefix) {
        String arguments = to.startsWith("pair/") ? "pair --sites bonn" : to + " --bucket " + bucket;
        assertThatThrownBy(() -> replicate(bucket, to, prefix))
                .hasMessageContainingAll("keeps its objects in site", "residency allow " + arguments);
    }

    private void change(String verb, String document) {
        assertThat(run("POST", "/v1/residency/" + verb, document.replace('\'', '"'))
                        .status())
                .isEqualTo(204);
    }

    /** Empty without the alarm. */
    private String alarm() {
        now += 2000;
        return ok("GET", "/v1/health", "")
                .get("alarms")
                .valueStream()
                .filter(alarm -> alarm.get("kind").asString().equals("REPLICATION_LEAVES_SITES"))
                .map(alarm -> alarm.get("problem").asString())
                .findFirst()
                .orElse("");
    }

    @Test
    void aRuleOutOfTheSitesNeedsTheAllowanceOfItsBucketAndDestination() throws Exception {
        replicate("records", "near", "");
        replicate("anywhere", "records", "");
        for (String to : List.of("anywhere", "west/records", "pair/records")) {
            assertRefused("records", to, "");
        }
        assertRefused("near", "records", "");
        assertThatThrownBy(() -> Wiring.find(gateway, Adoptions.class)
                        .start(group.bucket("near"), RemoteBucket.parse("west/old"), true))
                .hasMessageContaining("keeps its objects in site bonn,");
        assertThat(ok("GET", "/v1/remote-buckets", "").get("items")).isEmpty();

        change("allow", "{'bucket':'records','destination':'anywhere'}");
        assertThat(events.getLast().details())
                .containsEntry("bucket", "records")
                .containsEntry("destination", "anywhere");
        replicate("records", "anywhere", "");
        assertRefused("near", "anywhere", "");
        assertRefused("records", "west/records", "");
        assertThat(alarm()).isEmpty();

        change("revoke", "{'bucket':'records','destination':'anywhere'}");
        assertThat(alarm()).endsWith(": records to anywhere.");
    }

    @Test
    void anEarlierRuleRaisesAnAlarmAndCannotGrow() throws Exception {
        convert("records", "replica-3");
        replicate("records", "anywhere", "2026/");
        convert("records", "bonn-oslo");

        assertThat(alarm()).endsWith(": records to anywhere.");
        assertThat(ok("GET", "/v1/residency", "").get("items"))
                .hasToString(
                        "[{\"bucket\":\"records\",\"sites\":\"bonn,oslo\",\"destination\":\"anywhere\",\"allowed\":false}]");
        replicate("records", "anywhere", "2026/");
        assertRefused("records", "anywhere", "");

        replications.remove(group.bucket("records"), RemoteBucket.parse("anywhere"));
        assertThat(alarm()).isEmpty();
    }

    @Test
    void aConversionOfEitherBucketRaisesTheAlarm() throws Exception {
        replicate("records", "near", "");
        convert("near", "replica-3");
        assertThat(alarm()).contains("records to near");

        change("allow", "{'bucket':'records','destination':'near'}");
        assertThat(alarm()).isEmpty();
        convert("records", "bonn");
        assertThat(alarm()).as("the allowance was for other sites").contains("records to near");
    }

    @Test
    void anAllowanceForSitesCoversTheirBucketsAtOneRemote() throws Exception {
        change("allow", "{'sites':'oslo, bonn','destination':'pair'}");
        change("allow", "{'bucket':'near','destination':'west/near'}");

        assertThatThrownBy(() -> replicate("records", "pair/records", "")).hasMessageContaining("no remote");
        assertRefused("near", "pair/near", "");
        assertRefused("records", "west/records", "");
        assertThat(NamedValue.ofText(metadata, ValueNames.SITE_ALLOWANCES)
                        .read()
                        .value())
                .isEqualTo("""
                        [{"sites":"bonn,oslo","bucket":0,"destination":"pair"},{"sites":"bonn","bucket":%d,"destination":"west/near"}]""".formatted(group.bucket("near").id().value()));
    }

    @Test
    void aMistakenAllowanceIsRefused() {
        for (String document : List.of(
                "{'destination':'west'}",
                "{'destination':'west','sites':'bonn','bucket':'near'}",
                "{'destination':'west/b','sites':'bonn'}",
                "{'destination':'west','bucket':'near'}",
                "{'destination':'west','sites':'oslo'}",
                "{'destination':'west','sites':'a b'}",
                "{'destination':'west/copy','bucket':'anywhere'}")) {
            assertThat(run("POST", "/v1/residency/allow", document.replace('\'', '"'))
                            .status())
                    .as(document)
                    .isEqualTo(400);
        }
        refused(
                run("POST", "/v1/residency/allow", "{\"sites\":\"bonn\",\"destination\":\"east\"}"),
                404,
                "NoSuchRemote");
        refused(
                run("POST", "/v1/residency/revoke", "{\"sites\":\"bonn\",\"destination\":\"west\"}"),
                404,
                "NoSuchAllowance");
        assertThat(ok("GET", "/v1/residency", "").get("items")).isEmpty();
    }
}
