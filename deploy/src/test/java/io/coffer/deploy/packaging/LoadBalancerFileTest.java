package io.coffer.deploy.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.core.http.server.HttpLimits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The load balancer that is shipped with the container files is as hard to fill as the gateways behind it. */
class LoadBalancerFileTest {
    private static final Path DOCKER = Path.of("docker");

    private static List<Integer> numbers(String file, String pattern) throws Exception {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(Files.readString(DOCKER.resolve(file)))
                .results()
                .map((MatchResult found) -> Integer.valueOf(found.group(1)))
                .toList();
    }

    @Test
    void itWaitsForTheHeadOfARequestNoLongerThanAGateway() throws Exception {
        assertThat(numbers("load-balancer/haproxy.cfg", "^ +timeout http-request (\\d+)s$"))
                .containsExactly((int) HttpLimits.DEFAULT.head().timeout().toSeconds());
    }

    @Test
    void itSendsAGatewayNoMoreConnectionsThanThatTakes() throws Exception {
        assertThat(numbers("load-balancer/haproxy.cfg", "^ +default-server .*\\bmaxconn (\\d+)"))
                .singleElement()
                .satisfies(most -> assertThat(most).isPositive().isLessThan(HttpLimits.DEFAULT.maxConnections()));
    }

    /** Either without the other would refuse every client. */
    @Test
    void itSaysWhoItsClientIsAndIsBelieved() throws Exception {
        assertThat(Files.readString(DOCKER.resolve("load-balancer/haproxy.cfg")))
                .containsPattern("(?m)^ +default-server send-proxy-v2-ssl$");
        assertThat(Files.readString(DOCKER.resolve("compose.yaml"))).containsPattern("(?m)^ +COFFER_S3_PROXIES: \"10");
    }

    @Test
    void itMayFinishRequestsAsLongAsTheGateways() throws Exception {
        String services = Files.readString(DOCKER.resolve("compose.yaml"));
        assertThat(services.substring(services.indexOf("\n  load-balancer:"))).contains("stop_grace_period: 60s");
    }
}
