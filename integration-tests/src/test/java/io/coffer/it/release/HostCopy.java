package io.coffer.it.release;

import static io.coffer.it.release.Rack.await;
import static io.coffer.it.release.Rack.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** An intruder's copy of {@code store-2}. The intruder tries its secrets from the machine {@code office}. */
final class HostCopy {
    static final int HOST = 2;

    private static final String FILES = "var/lib/coffer etc/coffer";
    private static final String ADMIN = "https://s3.example.com:9001";

    /** Any answer shows that the port of Raft has accepted the certificate. */
    private static final String CALL_RAFT =
            "curl -sS -m 60 --http2 --insecure --cert stolen.pem -o /dev/null https://store-1:9101/";

    private final Rack rack;
    private final String joinLine;

    /** Scripts for the office that succeed as long as a stolen credential works, by its name. */
    private final Map<String, String> credentials = new LinkedHashMap<>();

    /** Copies the host, whose metadata have the root key and the join line too. Fails unless the secrets work. */
    HostCopy(Rack rack) throws IOException, InterruptedException {
        this.rack = rack;
        // The exit code 1 says that a file has changed meanwhile.
        host().sh("tar -C / -cSf copy.tar " + FILES + " || [ $? = 1 ]");
        joinLine = rack.admin("token create --role host --bare").strip();
        rack.office.install();

        TargetKey root = rack.keyIn(1, "root");
        credentials.put("the root key", root.whoAmI());
        credentials.put("the host's key", rack.keyIn(HOST, "host").whoAmI());
        String curl = "curl -fsS --cacert ca.pem -H 'X-Coffer-Session: cookie' " + ADMIN;
        rack.office.sh(curl
                + "/v1/session -c cookies -d '{\"accessKey\": \"%s\", \"secretKey\": \"%s\"}'"
                        .formatted(root.accessKey(), root.secretKey()));
        credentials.put("the session", curl + "/v1/disks -b cookies");
        for (String script : credentials.values()) {
            rack.office.sh(script);
        }
        String identity = host().sh("tar -xOf copy.tar var/lib/coffer/metaserver/keys/node.pem");
        rack.office.sh("cat > stolen.pem <<< '" + identity + "'; " + CALL_RAFT);
    }

    private SystemdHost host() {
        return rack.host(HOST);
    }

    void requireSecretsRefused() throws IOException, InterruptedException {
        for (Map.Entry<String, String> credential : credentials.entrySet()) {
            assertThat(rack.office.refuse(credential.getValue()))
                    .as(credential.getKey())
                    .containsPattern("does not exist|error: 40[13]");
        }
        assertThat(rack.office.refuse(CALL_RAFT)).contains("alert");
        assertThat(rack.office.refuse(joinLine + " --yes --roles gateway")).contains("could not join");
        assertThat(json(rack.admin("host list --json"))).hasSameSizeAs(rack.numbers());
        rack.office.sh(rack.keyIn(1, "root").whoAmI());
    }

    /** The copy takes the place of its host, with the same address and drives, and is refused. */
    void start() throws IOException, InterruptedException {
        host().sh("systemctl stop coffer-node");
        await(() -> assertThat(nodesUp()).isEmpty());
        host().sh("tar -C / -cSf own.tar %s; cd /; rm -r %1$s; tar -xf /root/copy.tar".formatted(FILES));
        host().sh("journalctl --lines=1 --cursor-file=before; systemctl start --no-block coffer-node");
        await(() -> assertThat(host().sh("cp before after; journalctl --cursor-file=after --unit=coffer-node"))
                .contains("the cluster has a new certificate authority"));
    }

    /** Gives the host its own files back, and leaves its service stopped. Fails if the copy has joined the cluster. */
    void remove() throws IOException, InterruptedException {
        assertThat(nodesUp()).as("the nodes of the copy that are up").isEmpty();
        host().sh("systemctl stop coffer-node; cd /; rm -r %s; tar -xf /root/own.tar".formatted(FILES));
    }

    private List<JsonNode> nodesUp() throws IOException, InterruptedException {
        List<JsonNode> nodes = json(rack.admin("node list --json"))
                .valueStream()
                .filter(node -> node.toString().contains("store-" + HOST))
                .toList();
        assertThat(nodes).isNotEmpty();
        return nodes.stream()
                .filter(node -> node.path("state").asString().equals("UP"))
                .toList();
    }
}
