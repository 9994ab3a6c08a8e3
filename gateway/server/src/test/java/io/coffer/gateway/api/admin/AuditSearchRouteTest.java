package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.AuditRecord;
import io.coffer.gateway.core.audit.AuditTrail;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The filters of the audit search, and the part of the log that a tenant's administrator sees. */
class AuditSearchRouteTest extends TenantsFixture {
    private AuditEvent.Builder event(String id, String tenant, String account) {
        now += 1000;
        return AuditEvent.begin(
                        AuditEvent.Api.S3, id, now, new InetSocketAddress(InetAddress.ofLiteral("127.0.0.7"), 1))
                .by(new AuditEvent.Who(tenant, account, account.isEmpty() ? "" : "user/" + id, "", ""))
                .operation("DeleteObject")
                .target("/lab-data/" + id);
    }

    private void write(AuditEvent... all) {
        try (AuditTrail trail =
                AuditTrail.start(new AuditTrail.Settings("gw-1", 6000), List.of(auditFiles), clock, Ticker.SYSTEM)) {
            List.of(all).forEach(trail::record);
        }
    }

    private List<String> found(String query) {
        return all("audit?limit=2&" + query, "request");
    }

    @Test
    void eachFilterSelects() {
        write(
                event("ann", "campus", "lab").succeeded(204),
                event("bob", "mall", "shop").refused(403, "AccessDenied", "statement NoDeletes"),
                event("cy", "campus", "lab")
                        .operation("DeleteObjects")
                        .target("/photos")
                        .detail(AuditRecord.KEYS, "a\nx/Größe \"1\".jpg")
                        .succeeded(200));
        assertThat(found("text=")).containsExactly("cy", "bob", "ann");
        assertThat(found("since=1s")).containsExactly("cy", "bob");
        assertThat(found("until=1s")).containsExactly("ann");
        assertThat(found("since=2023-11-14&until=2023-11-14T22:13:23Z")).containsExactly("bob", "ann");
        assertThat(found("series=refusals")).containsExactly("bob");
        assertThat(found("account=lab")).containsExactly("cy", "ann");
        assertThat(found("account=la")).isEmpty();
        assertThat(found("principal=r/AN")).containsExactly("ann");
        assertThat(found("operation=deleteobject")).containsExactly("bob", "ann");
        assertThat(found("target=lab-data/b")).containsExactly("bob");
        assertThat(found("target=photos/x/gr%C3%B6%C3%9Fe%20%221%22")).containsExactly("cy");
        assertThat(found("outcome=refused")).containsExactly("bob");
        assertThat(found("request=ann")).containsExactly("ann");
        assertThat(found("text=nodeletes")).containsExactly("bob");
    }

    @Test
    void aDisplayedValueFindsItsRecord() {
        write(
                event("one", "", "")
                        .by(new AuditEvent.Who("campus", "lab", "arn:aws:iam::1:user/staff/ann", "AKIA1", ""))
                        .succeeded(204),
                event("two", "", "").refused(403, "AccessDenied", "no policy allows it"));
        for (String query : List.of(
                "text=%20ann@lab%20",
                "principal=ann@lab",
                "principal=%20arn:aws:iam::1:user/staff/ann",
                "account=lab%C2%A0",
                "text=%20AKIA1",
                "request=one%20",
                "target=s3://lab-data/one",
                "text=2023-11-14T22:13:21Z",
                "text=2023-11-14%2022:13:21",
                "until=%202023-11-14T22:13:22Z%20")) {
            assertThat(found(query)).as(query).containsExactly("one");
        }
        assertThat(found("text=403%20AccessDenied")).containsExactly("two");
        assertThat(found("principal=anonymous")).containsExactly("two");
        assertThat(found("principal=ann@shop")).isEmpty();
    }

    @Test
    void aTenantSeesOnlyItsSendersAndNoReasons() {
        Key head = user("office", "head", "tenant-admin");
        write(
                event("own", "campus", "lab").succeeded(204),
                event("denied", "campus", "lab").refused(403, "AccessDenied", "the bucket belongs to shop"),
                event("operator", "", "root").succeeded(204),
                event("stranger", "", "").claimed("campus").refused(403, "AccessDenied", "anonymous"),
                event("neighbour", "mall", "shop").detail("tenant", "campus").succeeded(204),
                event("similar", "campus2", "far").succeeded(204));
        assertThat(found("text=")).hasSize(6);
        String cursorOfOperator = call("GET audit?limit=1").get("next").asString();

        use(head);
        assertThat(found("text=")).containsExactly("denied", "own");
        JsonNode page = call("GET audit");
        assertThat(page.toString()).doesNotContain("shop", "gw-1");
        for (String probe : List.of("text=shop", "text=gw-1", "account=shop", "request=operator", "series=strangers")) {
            assertThat(found(probe)).as(probe).isEmpty();
        }
        refused(send("GET audit?after=" + cursorOfOperator), 400, "InvalidArgument");
    }

    @Test
    void aTenantDoesNotInheritTheRecordsOfItsNamesake() {
        call("POST tenants {'name':'fair'}");
        write(event("former", "fair", "stall").succeeded(204));
        now += 1000;
        call("DELETE tenants/fair");
        call("POST tenants {'name':'fair'}");
        call("POST accounts {'name':'stall','tenant':'fair'}");
        write(event("present", "fair", "stall").succeeded(204));
        use(user("stall", "head", "tenant-admin"));
        assertThat(found("since=2000-01-01")).containsExactly("present");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "audit?since=soon",
                "audit?series=all",
                "audit?outcome=ok",
                "audit?after=AAAA",
                "audit?after=%21",
                "audit?limit=0",
                "requests?kind=all"
            })
    void badParametersAreRefused(String request) {
        refused(send("GET " + request), 400, "InvalidArgument");
    }
}
