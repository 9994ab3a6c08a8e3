package io.coffer.gateway.api.minio;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.safeguard.Actor;
import io.coffer.gateway.access.safeguard.Approval;
import io.coffer.gateway.access.safeguard.SafeguardRule;
import io.coffer.gateway.access.safeguard.Safeguards;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class MinioApprovalsTest {

    @AutoClose
    private final MinioFixture store = new MinioFixture();

    @Test
    void anApprovalCoversTheContentOfASealedBody() throws Exception {
        MinioFixture.Client ann = store.root.addUser("ann");
        store.root.addUser("bob");
        store.root.addUser("cay");
        for (String name : List.of("ann", "bob", "cay")) {
            store.identities
                    .entities()
                    .change(Caller.GATEWAY, store.stored(name), user -> user.withOperator(OperatorRole.FULL));
        }
        Safeguards safeguards = store.identities.safeguards();
        safeguards.replace(SafeguardRule.OFF, new SafeguardRule(true, false, true, 0), "");
        String call = "PUT add-user?accessKey=ann";

        store.root.sealed(call, "{'secretKey':'second-secret'}").refused(403, "ApprovalRequired");
        Approval request = safeguards.approvals().list().getFirst().request();
        assertThat(request.asked().arguments()).containsEntry("target", "ann");
        for (String name : List.of("bob", "cay")) {
            safeguards
                    .approvals()
                    .approve(request.id(), new Actor(store.stored(name).id(), name, true, true));
        }
        store.root.sealed(call, "{'secretKey':'another-secret'}").refused(403, "ApprovalRequired");
        assertThat(ann.works()).isTrue();

        store.root.sealed(call, "{'secretKey':'second-secret'}").ok();
        assertThat(ann.works()).isFalse();
    }
}
