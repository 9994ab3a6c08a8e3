package io.coffer.gateway.access.safeguard;

/** The one list of protected acts. The names are stored, and appear in the admin API, so they never change. */
public enum Act {
    FORCE_DELETE_BUCKET("delete a bucket with its contents"),
    FORCE_DELETE_ACCOUNT("delete an account with its identities"),
    SHORTEN_WINDOW("shorten a recovery window"),
    PURGE_WINDOW("purge a recovery window early"),
    LIFT_HOLD("lift a hold"),
    WEAKEN_DEFAULT_RETENTION("weaken a default retention"),
    BYPASS_GOVERNANCE("bypass a governance retention"),
    DISABLE_MFA_DELETE("switch MFA delete off"),
    DISABLE_MASTER_KEY("withdraw a master key"),
    GIVE_UP_DATA("give up stored data"),
    CHANGE_BACKUPS("order or change metadata backups"),
    CHANGE_REMOTE("add, change or remove a remote"),
    STOP_REPLICATION("stop or restrict a replication"),
    CHANGE_TIER("add, take over or remove a tier"),
    CHANGE_PAIR("start or end a pairing"),
    CREATE_JOIN_TOKEN("create a join token"),
    CHANGE_ENDPOINT("change or remove an endpoint of the store"),
    CHANGE_IDENTITY_PROVIDER("change an identity provider"),
    CHANGE_DESTINATION("change a destination of alarms or audit records"),
    CHANGE_OPERATOR("change the role or the permissions of an operator"),
    CHANGE_CREDENTIALS("change the credentials of an operator"),
    CHANGE_SAFEGUARDS("change the safeguards"),
    CHANGE_BACKUP_TARGET("change or forget a backup target"),
    RENEW_SECRETS("renew the secrets of the store"),
    /** It is only announced. */
    PAUSE_DEVICE("pause a device with wrong one-time codes");

    private final String words;

    Act(String words) {
        this.words = words;
    }

    /** A phrase that can follow "to". */
    public String words() {
        return words;
    }
}
