package io.coffer.deploy.role;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalDesk.Prepared;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.KeyStoreException;
import io.coffer.metaserver.backup.BackupRenewal;
import java.security.SecureRandom;

/** The steps of a renewal that change the metadata, which are the same in a cluster and on a single node. Each can be repeated. */
public record RenewalWork(Gateway gateway) {

    /** Makes the secrets that the operator gets. */
    public Prepared prepare(Renewal renewal, SecureRandom random) throws BackupException {
        RootCredentials root = RootCredentials.generate(random);
        boolean hasDiskBackup =
                gateway.diskBackups().value(ValueNames.RECOVERY_KEYS).hasRemaining();
        return new Prepared(
                renewal,
                root.accessKey(),
                root.secretKey(),
                hasDiskBackup ? RecoveryKey.make(random).text() : "");
    }

    /** The step CREDENTIALS. */
    public void replaceCredentials(Prepared prepared) throws Exception {
        gateway.credentialRenewal().run(prepared.rootAccessKey(), prepared.rootSecretKey());
        backups().replaceSecrets(prepared.recoveryKey());
    }

    /** The step MASTER_KEYS, which needs a process that serves objects. */
    public void rotateMasterKeys() throws RequestException, KeyStoreException {
        gateway.renewMasterKeys();
    }

    /** The step RESEAL. */
    public void reseal() throws RequestException {
        gateway.resealSecrets();
    }

    public BackupRenewal backups() {
        return new BackupRenewal(gateway.backups(), gateway.diskBackups());
    }
}
