package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.identity.BrandedHosts;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The branding that a tenant's people and the visitors of its host names see. */
final class TenantBrandingTest extends TenantsFixture {
    private void brandTheMall() {
        call("PUT branding {'name':'Provider','accent':'#111111'}");
        call("PUT tenants/mall/branding {'name':'Vault'}");
        call("PUT tenants/mall/branding/hosts {'hosts':'console.mall.example'}");
    }

    private String nameAt(String host) {
        return JsonMapper.shared()
                .readTree(
                        ofBrowser("GET", "/v1/branding/host", "", "Host", host).text())
                .get("name")
                .asString();
    }

    private String ownBranding(Key key) {
        use(key);
        return call("GET session").get("branding").toString();
    }

    @Test
    void peopleSeeTheirTenantAndVisitorsTheHost() {
        brandTheMall();
        Key shop = key("'account':'shop'");
        Key lab = key("'account':'lab'");
        assertThat(ownBranding(shop)).contains("Vault", "#111111");
        assertThat(ownBranding(lab)).contains("Provider");
        assertThat(ownBranding(ROOT_KEY)).contains("Provider");

        assertThat(Stream.of("console.mall.example", "Console.Mall.Example.:9001")
                        .map(this::nameAt))
                .containsOnly("Vault");
        assertThat(Stream.of("mall.example", "a.console.mall.example", "[::1]:9001", "")
                        .map(this::nameAt))
                .containsOnly("Provider");
        assertThat(ofBrowser("GET", "/v1/branding", "", "Host", "console.mall.example")
                        .text())
                .contains("Provider");

        call("PUT tenants/mall/branding/hosts {'hosts':''}");
        assertThat(nameAt("console.mall.example")).isEqualTo("Provider");
    }

    @Test
    void refusedChangesChangeNothing() {
        brandTheMall();
        String put = "PUT tenants/campus/branding/hosts {'hosts':'console.campus.example,%s'}";
        refused(send(put.formatted("CONSOLE.mall.example.")), 409, "HostTaken");
        Stream.of("*.example.com", "https://a.example", "a.example:9001", "192.0.2.1", "localhost", "a\\tb.example")
                .forEach(host -> refused(send(put.formatted(host)), 400, "InvalidArgument"));
        String many = IntStream.range(1, BrandedHosts.MAX_HOSTS)
                .mapToObj(i -> "h" + i + ".example")
                .collect(Collectors.joining(","));
        refused(send(put.formatted(many)), 409, "TooManyHosts");
        byte[] script = "<svg xmlns='http://www.w3.org/2000/svg'><script/></svg>".getBytes(StandardCharsets.UTF_8);
        refused(
                send("PUT tenants/campus/branding {'name':'New','logo':'data:;base64,%s'}"
                        .formatted(Base64.getEncoder().encodeToString(script))),
                400,
                "InvalidArgument");

        assertThat(call("GET tenants/campus/branding").toString()).doesNotContain("example", "New");
        assertThat(nameAt("console.mall.example")).isEqualTo("Vault");
    }

    @Test
    void aLaterTenantOfTheSameNameInheritsNothing() {
        brandTheMall();
        call("PUT tenants/campus/branding/hosts {'hosts':'console.campus.example'}");
        refused(send("DELETE tenants/mall"), 409, "DeleteConflict");
        assertThat(nameAt("console.mall.example")).isEqualTo("Vault");

        call("DELETE accounts/shop?force=true");
        call("DELETE tenants/mall");
        call("POST tenants {'name':'mall'}");
        now += 1000;
        assertThat(call("GET tenants/mall/branding").toString()).doesNotContain("Vault", "example");
        assertThat(nameAt("console.mall.example")).isEqualTo("Provider");
        assertThat(call("GET tenants/campus/branding").toString()).contains("console.campus.example");
    }
}
