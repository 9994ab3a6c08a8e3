package io.coffer.common.metadata;

import java.util.HashSet;
import java.util.Set;

/**
 * The names of all named values. A name that ends with a slash is a prefix, which an id follows. Each one has a row in {@code
 * docs/internals/formats/documents.md}.
 */
public final class ValueNames {
    private static final Set<String> ALL = new HashSet<>();

    public static final String AUTHORITY = listed("authority");
    public static final String FORMER_AUTHORITY = listed("former-authority");
    public static final String RENEWAL = listed("renewal");
    public static final String CLIENT_TRUST = listed("client-trust");
    public static final String DEFAULT_POLICY = listed("default-policy");
    public static final String ROOT_PAIRS = listed("root-pairs");
    public static final String EXPOSED_SECRETS = listed("exposed-secrets");
    public static final String METRICS_TOKEN = listed("metrics-token");
    public static final String KEY_STORE = listed("key-store");
    public static final String KEY_USERS = listed("key-users");
    public static final String KEY_REWRAPS = listed("key-rewraps");
    public static final String REENCRYPTION = listed("reencryption");
    public static final String KEY_CUSTODY = listed("key-custody");
    public static final String DOMAINS = listed("domains");
    public static final String DOMAIN_CERTIFICATE = listed("domain-certificate/");
    public static final String INSTALLED_CERTIFICATES = listed("installed-certificates");
    public static final String ACME = listed("acme");
    public static final String ACME_CERTIFICATE = listed("acme-certificate/");
    public static final String SHARED_ADDRESSES = listed("shared-addresses");
    public static final String SHARED_CERTIFICATE = listed("shared-certificate");
    public static final String SHARED_HOST_CERTIFICATE = listed("shared-host-certificate/");
    public static final String GATEWAY_CERTIFICATE = listed("gateway-certificate/");
    public static final String DELIVERY_PURGES = listed("delivery-purges");
    public static final String HELD_ORPHANS = listed("held-orphans");
    public static final String LOST_VOLUMES = listed("lost-volumes");
    public static final String VERIFICATION = listed("verification");
    public static final String VERIFICATION_SHARE = listed("verification-share/");
    public static final String BACKUP_JOBS = listed("backup-jobs");
    public static final String BACKUP_NOTES = listed("backup-notes");
    public static final String BACKUP_MARKS = listed("backup-marks");
    public static final String RECOVERY_KEYS = listed("recovery-keys");
    public static final String DISK_BACKUP = listed("disk-backup");
    public static final String HOST_CONFIGURATIONS = listed("host-configurations");
    public static final String RENAME_HOLD = listed("rename-hold");
    public static final String OUTGROWN_GROUPS = listed("outgrown-groups");
    public static final String REBALANCE_PREFERENCE = listed("rebalance-preference");
    public static final String JOB_PAUSES = listed("job-pauses");
    public static final String JOB_REPORT = listed("job-report/");
    public static final String JOB_CURSOR = listed("job-cursor/");
    public static final String HISTORY = listed("history/");
    public static final String CERTIFICATES = listed("certificates/");
    public static final String DRIVES = listed("drives/");
    public static final String DRIVE_HISTORY = listed("drive-history/");
    public static final String PLAINTEXT_TRACES = listed("plaintext-traces");
    public static final String ALARM_LEDGER = listed("alarm-ledger/");
    public static final String ALARM_ONSETS = listed("alarm-onsets");
    public static final String BOTTLENECKS = listed("bottlenecks");
    public static final String QUOTA_REFUSALS = listed("quota-refusals");
    public static final String WINDOW_INCIDENTS = listed("window-incidents");
    public static final String SAFEGUARDS = listed("safeguards");
    public static final String APPROVALS_SINCE = listed("approvals-since");
    public static final String APPROVALS = listed("approvals");
    public static final String WEAKENINGS = listed("weakenings");
    public static final String SECOND_FACTOR = listed("second-factor/");
    public static final String VIRTUAL_DEVICES = listed("virtual-devices/");
    public static final String PAIR_SAFEGUARDS = listed("pair-safeguards");
    public static final String LOST_AFTER = listed("lost-after");
    public static final String EVENT_TARGETS = listed("event-targets");
    public static final String ACCOUNT_EVENT_TARGETS = listed("account-event-targets/");
    public static final String REMOTES = listed("remotes");
    public static final String REMOTE_CLAIMS = listed("remote-claims");
    public static final String REMOTE_CLAIM_PAGE = listed("remote-claims/");
    public static final String SITE_ALLOWANCES = listed("site-allowances");
    public static final String STORAGE_CLASSES = listed("storage-classes");
    public static final String TIER_STATES = listed("tier-states");
    public static final String TIER_LOCKS = listed("tier-locks");
    public static final String PAIR = listed("pair");
    public static final String PAIR_PROGRESS = listed("pair-progress");
    public static final String PAIR_LEDGER = listed("pair-ledger/");
    public static final String BRANDING = listed("branding");
    public static final String TENANT_BRANDING = listed("tenant-branding/");
    public static final String BRANDED_HOSTS = listed("branded-hosts");
    public static final String DECLARED_STATE = listed("declared-state");
    public static final String SETTINGS = listed("settings");
    public static final String BOUNDED_TARGETS = listed("bounded-targets");
    public static final String SETTINGS_ALLOWED = listed("settings-allowed");
    public static final String PRICES = listed("prices");
    public static final String PROFILES = listed("profiles");
    public static final String PROFILE = listed("profile/");
    public static final String CLUSTER_SWITCHES = listed("cluster-switches");
    public static final String TENANT_SWITCHES = listed("tenant-switches/");
    public static final String ACCOUNT_SWITCHES = listed("account-switches/");
    public static final String ACCOUNT_GUARDS = listed("account-guards/");
    public static final String BUCKET_GUARDS = listed("bucket-guards/");
    public static final String ACCOUNT_PUBLIC_ACCESS_BLOCK = listed("account-public-access-block/");
    public static final String ACCOUNT_OPERATOR_BLOCK = listed("account-operator-block/");
    public static final String ACCOUNT_OBJECT_OWNERSHIP = listed("account-object-ownership/");
    public static final String ACCOUNT_ROOT_PASSWORD = listed("account-root-password/");
    public static final String ACCOUNT_SIGN_OUTS = listed("account-sign-outs/");
    public static final String ACCOUNT_FREED_NAMES = listed("account-freed-names/");
    public static final String FREED_NAMES_COMPLETE = listed("freed-names-complete");
    public static final String ACCOUNT_SWIFT = listed("account-swift/");
    public static final String ACCOUNT_SUSPENSION = listed("account-suspension/");

    private ValueNames() {}

    private static String listed(String name) {
        ALL.add(name);
        return name;
    }

    public static Set<String> all() {
        return Set.copyOf(ALL);
    }

    /** Whether a name, or its prefix, is in this list. */
    public static boolean isListed(String name) {
        int slash = name.indexOf('/');
        return ALL.contains(slash < 0 ? name : name.substring(0, slash + 1));
    }
}
