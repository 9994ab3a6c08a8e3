package io.coffer.gateway.feature.address;

import io.coffer.gateway.feature.replication.link.Link;
import java.util.List;

/** The host 192.0.2.1/24, whose only neighbour is 192.0.2.2. */
final class FakeNetwork implements LocalNetwork {
    boolean keepalived = true;

    @Override
    public List<Link> links() {
        return List.of(new Link("eth0", "192.0.2.1", 24));
    }

    @Override
    public boolean answers(String address) {
        return address.equals("192.0.2.2");
    }

    @Override
    public boolean hasKeepalived() {
        return keepalived;
    }
}
