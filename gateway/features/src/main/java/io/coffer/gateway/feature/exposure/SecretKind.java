package io.coffer.gateway.feature.exposure;

/** The kinds of secrets that a renewal cannot replace, because somebody outside the store holds them too. The names appear in the admin API. */
public enum SecretKind {
    OPERATORS(
            "Operators from a directory or a provider",
            "They still administer the store. Check each of them and the settings under 'federation', and end a stranger's access with 'coffer admin user disable'."),
    ACCESS_KEYS(
            "Access keys",
            "Run 'coffer admin secrets replace-keys', or give each key a new secret with 'coffer admin key rotate'."),
    PASSWORDS(
            "Passwords",
            "An intruder can try guesses against their hashes. Set new ones with 'coffer admin user password' or 'coffer admin account password'."),
    DEVICES("Devices for one-time codes", "Have their owners run 'coffer admin second-factor enrol' again."),
    REMOTES(
            "Keys of remotes",
            "Replace the key at the other store, and enter the new one with 'coffer admin remote set'."),
    PAIR("Keys of the pair", "Renew the secrets of the other site too, and then repeat 'coffer admin pair start'."),
    EVENT_TARGETS(
            "Secrets of event targets",
            "Replace them at the receiver, and enter the new ones with 'coffer admin event set-target'."),
    SETTINGS(
            "Secrets in the stored settings",
            "Replace them at their services, and enter the new ones with 'coffer admin config set'."),
    PURGE_HOOKS(
            "Addresses of purge hooks",
            "Replace any token in them, and enter the new address with 'coffer admin profile set'."),
    DELIVERY_LINKS(
            "Delivery links and signing keys",
            "End them with 'coffer admin delivery revoke' and 'coffer admin delivery delete-key', and make new ones."),
    SWIFT_LINK_KEYS("Keys of Swift's temporary links", "Have their owners set a new Temp-URL-Key."),
    CERTIFICATES(
            "Keys of your own certificates",
            "'coffer admin certificate switch' ends a former authority or a self-signed certificate. Have others revoked, and install new ones."),
    ACME_CERTIFICATES(
            "Keys of certificates from ACME",
            "Order new ones with 'coffer admin certificate renew', and have the former ones revoked."),
    ENCRYPTION_KEY(
            "Your own encryption key",
            "Change the key, or the token for Vault and its key, as docs/use/encryption.md describes."),
    BACKUP_PASSPHRASE(
            "The passphrase and the access key of the outside backups",
            "A renewal stops these backups. Start them again with 'coffer admin backup schedule', a new location and a new passphrase."),
    METRICS_TOKEN(
            "The token for metrics",
            "A renewal ends it. If Prometheus uses it, give it the output of 'coffer admin scrape-config --new-token'.");

    private final String description;
    private final String remedy;

    SecretKind(String description, String remedy) {
        this.description = description;
        this.remedy = remedy;
    }

    public String description() {
        return description;
    }

    public String remedy() {
        return remedy;
    }
}
