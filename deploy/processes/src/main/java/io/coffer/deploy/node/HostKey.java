package io.coffer.deploy.node;

import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.io.FileSystem;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.core.error.RequestException;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the key with which root on a metaserver's host manages the cluster (decision 0069). It is a key of the root account, and is made again when
 * the file or the stored key is missing. Used by one thread at a time.
 */
record HostKey(Node self, FileSystem keys, AccountKeys accounts, RootKeyFile rootFile, SecureRandom random) {
    private static final Logger LOG = LoggerFactory.getLogger(HostKey.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final int MAX_NAME = 63;

    /** Makes the first attempt at once, so that a started metaserver normally has its key, and returns the job for the further ones. */
    Job begin() {
        try {
            ensure();
        } catch (IOException | RefusedException | RequestException e) {
            LOG.warn("this host has no admin key yet: {}", e.getMessage());
        }
        return Job.every(JobKind.HOST_KEY, INTERVAL, () -> {
                    ensure();
                    rootFile.follow();
                })
                .watching(Changes.Kind.SETTINGS)
                .abandonedAfter(Duration.ZERO);
    }

    void ensure() throws IOException, RefusedException, RequestException {
        Optional<RootCredentials> kept = RootCredentials.ofHost(keys);
        if (kept.isPresent() && accounts.isHostKey(self.id(), pair(kept.get()))) {
            return;
        }
        RootCredentials drawn = RootCredentials.generate(random);
        RootCredentials made = new RootCredentials(
                AccessKey.HOST_KEY_ID + hostName() + "_" + drawn.accessKey().substring(0, AccessKey.HOST_KEY_RANDOM),
                drawn.secretKey(),
                true);
        // The file comes first, so that a full disk changes nothing in the cluster.
        made.save(keys, RootCredentials.HOST_FILE);
        accounts.replaceHostKey(self.id(), pair(made));
        LOG.info("root on this host manages the cluster with the key {}", made.accessKey());
    }

    private String hostName() {
        String name = Host.locationOf(self).replaceFirst(".*/", "").replaceAll("[^A-Za-z0-9_.-]", "-");
        return name.substring(0, Math.min(name.length(), MAX_NAME));
    }

    private static AccountKeys.NewKey pair(RootCredentials credentials) {
        return new AccountKeys.NewKey(credentials.accessKey(), credentials.secretKey());
    }
}
