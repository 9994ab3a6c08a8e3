package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.usage.BucketSize;
import io.coffer.common.metadata.usage.Hours;
import io.coffer.common.metadata.usage.Traffic;
import io.coffer.common.metadata.usage.TrafficEntry;
import io.coffer.common.metadata.usage.UsageCommand;
import io.coffer.common.metadata.usage.UsageName;
import io.coffer.gateway.core.http.FakeExchange;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The usage is that of February 2024, which has 29 days. */
final class StatementsAndExportsTest extends TenantsFixture {
    private static final long GIB = 1L << 30;
    private static final Traffic ONE_READ = new Traffic(1, 0, 0, 0, 0, 0);

    private long sequence;

    @BeforeEach
    void setPrices() {
        at("2024-02-01T00:00:00Z");
        call("""
                PUT prices/2024-02 {'currency':'EUR','storage':'0.02','policies':{'ec-4+2':'0.01'},
                'reads':'0.005','writes':'0.0025','lists':'1.005','bytesOut':'0.09'}""");
    }

    private void at(String time) {
        now = Instant.parse(time).toEpochMilli();
    }

    private void store(String account, String bucket, String policy, long bytes) {
        BucketId id = group.given().bucket(bucket, idOf(account)).id();
        group.execute(new UsageCommand.RecordSizes(now, policy, List.of(new BucketSize(id, new Quantity(bytes, 1)))));
    }

    private void count(String account, Traffic traffic) {
        record(List.of(new TrafficEntry(idOf(account), UsageName.NONE, Hours.of(now), traffic)));
    }

    private void record(List<TrafficEntry> entries) {
        group.execute(new UsageCommand.RecordTraffic(1, ++sequence, now, entries));
    }

    private JsonNode ofCampus(String month) {
        return call("GET statements?tenant=campus&month=" + month).at("/items/0");
    }

    private List<String> csv(String path) {
        FakeExchange answer = send("GET " + path);
        assertThat(answer.headers().first("Content-Type")).as(answer.text()).isEqualTo("text/csv; charset=utf-8");
        return answer.text().replace("\"", "").lines().toList();
    }

    @Test
    void theTotalIsTheSumOfTheRoundedLines() {
        store("lab", "hot", "replica-3", 100 * GIB);
        count("lab", new Traffic(1000, 2000, 1000, 7, 3 * GIB, GIB / 2));
        count("shop", ONE_READ);
        at("2024-02-15T12:00:00Z");
        store("office", "cold", "ec-4+2", 100_000_000 * GIB);
        at("2024-03-01T00:00:00Z");
        count("lab", ONE_READ);

        assertThat(csv("statements.csv?tenant=campus&month=last"))
                .map(line -> line.split(",", 7)[6])
                .containsExactly(
                        "item,policy,quantity,unit,price,amount,currency",
                        "storage,ec-4+2,50000000,GiB-month,0.01,500000.00,EUR",
                        "storage,replica-3,100,GiB-month,0.02,2.00,EUR",
                        "reads,,1,thousand requests,0.005,0.01,EUR",
                        "writes,,2,thousand requests,0.0025,0.01,EUR",
                        "lists,,1,thousand requests,1.005,1.01,EUR",
                        "deletes,,0.007,thousand requests,0,0.00,EUR",
                        "bytesIn,,3,GiB,0,0.00,EUR",
                        "bytesOut,,0.5,GiB,0.09,0.05,EUR");
        assertThat(ofCampus("2024-02").get("total").asString()).isEqualTo("500003.08");
    }

    @Test
    void aFinalStatementOutlastsNewPricesAndTheMoveOfAnAccount() {
        store("lab", "hot", "replica-3", 1000 * GIB);
        at("2024-03-01T00:59:59Z");
        assertThat(ofCampus("2024-02").get("provisional").asBoolean()).isTrue();
        at("2024-03-01T01:00:00Z");
        JsonNode february = ofCampus("2024-02");
        assertThat(february.get("provisional").asBoolean()).isFalse();

        call("PUT prices/this {'currency':'KRW','unit':'TB','storage':'28000'}");
        at("2024-04-02T00:00:00Z");
        call("PUT accounts/lab/tenant {'tenant':'mall'}");

        assertThat(ofCampus("2024-02")).isEqualTo(february);
        assertThat(ofCampus("2024-03").get("total").asString()).isEqualTo("30065");
    }

    @Test
    void eachCallerSeesOnlyItsOwnStatements() {
        call("POST accounts {'name':'solo'}");
        List.of("lab", "office", "shop", "solo", "root").forEach(account -> count(account, ONE_READ));
        Key dean = user("office", "dean", "TENANT_ADMIN");
        Key solo = key("'account':'solo'");
        Key lab = key("'account':'lab'");

        assertThat(all("statements?limit=1", "tenant")).containsExactly("campus", "mall", "", "");
        assertThat(all("statements?limit=3", "account")).containsExactly("", "", "root", "solo");
        assertThat(all("statements?account=solo", "account")).containsExactly("solo");
        assertThat(csv("statements.csv")).hasSize(5);

        use(dean);
        assertThat(all("statements?limit=1", "tenant")).containsExactly("campus");
        assertThat(csv("statements.csv")).hasSize(2);
        refused(send("GET statements?tenant=mall"), 404, "NoSuchEntity");
        refused(send("GET statements?account=solo"), 400, "InvalidArgument");
        refused(send("GET statements?after=accounts."), 400, "InvalidArgument");

        use(solo);
        assertThat(all("statements?limit=1", "account")).containsExactly("solo");
        refused(send("GET statements?account=root"), 403, "AccessDenied");

        use(lab);
        refused(send("GET statements"), 403, "AccessDenied");
    }

    @Test
    void aMissingStatementIsExplained() {
        count("lab", ONE_READ);
        refused(send("GET statements?month=2024-01"), 404, "NoSuchPriceList");
        refused(send("GET statements?tenant=campos"), 404, "NoSuchEntity");
        refused(send("GET statements.csv?account=lap"), 404, "NoSuchAccount");
        assertThat(send("GET statements?account=lab").text()).contains("ask for that of the tenant");
        assertThat(all("statements?tenant=mall", "total")).isEmpty();
        at("2025-04-01T00:00:00Z");
        assertThat(send("GET statements?month=2024-02").text()).contains("13 months");
    }

    @Test
    void aSeriesIsExportedWithAllFigures() {
        store("lab", "hot", "replica-3", 100);
        count("lab", new Traffic(1, 2, 3, 4, 5, 6));
        at("2024-02-02T00:00:00Z");
        store("lab", "cold", "ec-4+2", 10);

        assertThat(csv("usage/series.csv"))
                .containsExactly(
                        "start,storedBytes,objects,reads,writes,lists,deletes,bytesIn,bytesOut,byteHours,byteHoursByPolicy",
                        "2024-02-01T00:00:00Z,100,1,1,2,3,4,5,6,2400,replica-3=2400",
                        "2024-02-02T00:00:00Z,110,2,0,0,0,0,0,0,110,ec-4+2=10 replica-3=100");
    }

    @Test
    void anExportedReportHasAllPages() {
        record(IntStream.rangeClosed(1, 1001)
                .mapToObj(
                        id -> new TrafficEntry(ROOT, new UsageName("%04d".formatted(id), id), Hours.of(now), ONE_READ))
                .toList());

        assertThat(csv("usage/report.csv?to=2024-03-01"))
                .hasSize(1002)
                .endsWith(
                        "2024-02-01T00:00:00Z,2024-03-01T00:00:00Z,,,root,'000000000001,'1001,'1001,0,0,1,0,0,0,0,0,0,");
        assertThat(csv("usage/report.csv?top=2&order=requests")).hasSize(3);
    }
}
