package io.coffer.gateway.api.sftp;

import io.coffer.gateway.api.bridge.Variation;
import java.util.function.Function;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * The client of a session, for the work that S3's own operations cannot do.
 *
 * @param clients makes an S3 client in its name, whose requests have a variation
 * @param name the name with which the client has logged in, and with which it would come back
 */
record Login(
        SftpServer.Dependencies dependencies, Function<Variation, S3Client> clients, String name, FolderProbe probe) {
    Login(SftpServer.Dependencies dependencies, Function<Variation, S3Client> clients, String name) {
        this(dependencies, clients, name, new FolderProbe());
    }

    /** An S3 client whose requests are authorised, limited and logged as usual, and then run the step. */
    S3Client running(Variation.Step step) {
        return clients.apply(new Variation("", "", step));
    }
}
