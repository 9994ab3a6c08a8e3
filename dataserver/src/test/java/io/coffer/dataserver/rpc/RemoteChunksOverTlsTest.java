package io.coffer.dataserver.rpc;

import io.coffer.common.suite.Suite;
import org.junit.jupiter.api.Tag;

/** The contract, over mutual TLS. */
@Tag(Suite.CLUSTER)
final class RemoteChunksOverTlsTest extends RemoteChunksTest {
    @Override
    TestTls tls() {
        return TestTls.SHARED;
    }
}
