package io.coffer.deploy.cli.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;

final class PodLocationTest {
    private static final PodLocation.Nodes LABELLED = _ -> JsonMapper.shared().readTree("""
            {"metadata": {"labels": {"topology.kubernetes.io/zone": "east", "example.org/rack": "r7", "blank": ""}}}""");
    private static final PodLocation.Nodes FORBIDDEN = _ -> {
        throw new IOException("403");
    };

    @Test
    void theLabelsOfTheNodeNameSiteAndRack() throws Exception {
        assertThat(find(
                        LABELLED,
                        "--node=n1",
                        "--site-label=topology.kubernetes.io/zone",
                        "--site=",
                        "--rack-label=example.org/rack",
                        "--rack="))
                .contains("east/r7/n1");
    }

    @Test
    void theNodeIsNotReadUnlessALabelIsNeededThatThePodLacks() throws Exception {
        assertThat(find(FORBIDDEN)).isEmpty();
        assertThat(find(FORBIDDEN, "--node=n1")).contains("site/rack/n1");
        assertThat(find(FORBIDDEN, "--node=n1", "--site-label=zone", "--site=west"))
                .contains("west/rack/n1");
        assertThatThrownBy(() -> find(FORBIDDEN, "--node=n1", "--site-label=zone"))
                .hasMessage("403");
    }

    @Test
    void aMissingLabelIsNotGuessed() {
        assertThatThrownBy(() -> find(LABELLED, "--node=n1", "--site-label=zone"))
                .hasMessageContainingAll("n1 has no label zone", "location.siteLabel");
        assertThatThrownBy(() -> find(LABELLED, "--node=n1", "--rack-label=blank"))
                .hasMessageContaining("location.rackLabel");
    }

    @Test
    void longNamesThatBeginAlikeStayDifferentHosts() throws Exception {
        String common = "--node=" + "worker.".repeat(20);
        String first = find(FORBIDDEN, common + "a").orElseThrow();

        assertThat(first).matches("site/rack/worker[a-z0-9.-]{57}");
        assertThat(find(FORBIDDEN, common + "b").orElseThrow()).isNotEqualTo(first);
    }

    private static Optional<String> find(PodLocation.Nodes nodes, String... options) throws Exception {
        return CommandLine.populateCommand(new PodLocation(), options).find(nodes);
    }
}
