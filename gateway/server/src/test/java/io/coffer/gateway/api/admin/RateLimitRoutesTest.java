package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.rate.RateLimit;
import io.coffer.gateway.feature.rate.RateLimits;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RateLimitRoutesTest extends TenantsFixture {
    @BeforeEach
    void makeABucket() {
        group.given().bucket("lab-data", idOf("lab"));
    }

    @Test
    void aLimitIsChangedOnlyByTheAuthorityThatSetItOrAHigherOne() {
        Key lab = key("'account':'lab'");
        use(user("office", "tom", "TENANT_ADMIN"));
        call("PUT buckets/lab-data/rate-limit {'reads':5}");

        use(lab);
        assertThat(send("PUT buckets/lab-data/rate-limit {'reads':999}").status())
                .isEqualTo(403);
        assertThat(send("PATCH buckets/lab-data/rate-limit {'unset':'reads'}").status())
                .isEqualTo(403);
        assertThat(send("DELETE buckets/lab-data/rate-limit").status()).isEqualTo(403);
        use(ROOT_KEY);
        assertThat(call("PUT buckets/lab-data/rate-limit {'writes':7}").toString())
                .contains("\"reads\":null", "\"writes\":7", "OPERATOR");
    }

    @Test
    void aTenantsAdministratorListsOnlyTheLimitsInItsTenant() {
        Key tom = user("office", "tom", "TENANT_ADMIN");
        for (String holder :
                List.of("tenants/campus", "tenants/mall", "accounts/office/users/tom", "buckets/lab-data")) {
            call("PUT " + holder + "/rate-limit {'lists':5}");
        }
        use(tom);
        assertThat(all("rate-limits?limit=1", "name")).containsExactly("lab-data", "office/tom", "campus");

        use(ROOT_KEY);
        call("PUT accounts/lab/tenant {'tenant':'mall'}");
        use(tom);
        assertThat(all("rate-limits?limit=1", "name")).containsExactly("office/tom", "campus");
    }

    @Test
    void otherGatewaysFollowChangesAndLimitsEndWithTheirHolders() throws Exception {
        RateLimits other = new RateLimits(metadata);
        call("POST tenants {'name':'new'}");
        call("PUT tenants/new/rate-limit {'reads':5}");
        assertThat(other.list()).extracting(RateLimit::name).containsExactly("new");

        call("PUT buckets/lab-data/rate-limit {'reads':5}");
        call("DELETE tenants/new");
        call("POST tenants {'name':'new'}");
        assertThat(other.list()).extracting(RateLimit::name).containsExactly("lab-data");

        call("DELETE buckets/lab-data/rate-limit");
        assertThat(other.list()).isEmpty();
    }

    @Test
    void aPatchKeepsTheLimitsThatItDoesNotName() {
        call("PUT accounts/lab/rate-limit {'reads':5,'writes':6}");

        assertThat(call("PATCH accounts/lab/rate-limit {'lists':7,'unset':'writes'}")
                        .toString())
                .contains("\"reads\":5", "\"writes\":null", "\"lists\":7");
        assertThat(send("PATCH accounts/lab/rate-limit {'unset':'reads,lists'}").status())
                .isEqualTo(204);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{'reads':0}",
                "{'reads':-1}",
                "{'reads':0.5}",
                "{'reads':1,'bytesIn':1023}",
                "{'bytes':5000}"
            })
    void invalidLimitsChangeNothing(String body) {
        assertThat(send("PUT buckets/lab-data/rate-limit " + body).status()).isEqualTo(400);
        assertThat(send("PATCH buckets/lab-data/rate-limit " + body).status()).isEqualTo(400);
        assertThat(send("GET buckets/lab-data/rate-limit").status()).isEqualTo(204);
    }
}
