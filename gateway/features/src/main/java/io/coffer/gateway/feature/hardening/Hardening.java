package io.coffer.gateway.feature.hardening;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.backup.job.BackupOrder;
import io.coffer.common.backup.job.BackupSchedule;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.SecondFactors;
import io.coffer.gateway.access.key.KeyReview;
import io.coffer.gateway.access.safeguard.SafeguardRule;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.feature.alert.AlarmDelivery;
import io.coffer.gateway.feature.backuptarget.KnownTargets;
import io.coffer.gateway.feature.config.ClusterSettings;
import io.coffer.gateway.feature.hardening.Check.Item;
import io.coffer.gateway.feature.health.Cause;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.health.DiskBackupAlarms;
import io.coffer.gateway.feature.health.DiskBackupHealth;
import io.coffer.gateway.feature.replication.pair.Pairs;
import io.coffer.gateway.feature.upgrade.FactorPolicies;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The review of a store's protection against a stolen key. It changes nothing, and calls no outside server. */
public record Hardening(
        MetadataService metadata,
        BucketService buckets,
        Identities identities,
        SwitchSource switches,
        InstantSource clock,
        ClusterSettings settings,
        AlarmDelivery alarms,
        BackupJobs backups,
        ClusterHealth health,
        Pairs pairs,
        KnownTargets targets) {

    private static final Duration SHORTEST_SAFE_WAIT = Duration.ofDays(1);
    static final String MORE_KEYS = "Only the first " + KeyReview.PAGE + " keys were checked.";

    /** @param caller an operator of the cluster */
    public List<Check> review(Caller caller) throws RefusedException, RequestException, BackupException {
        SafeguardRule rule = identities.safeguards().rule();
        SettingsReview hosts = new SettingsReview(settings.survey());
        Check outside = metadataBackups();
        Check newBuckets = newBuckets();
        List<Check> checks = new ArrayList<>(List.of(
                hosts.alarms(alarms.states().states().stream()
                        .filter(state -> !state.failure().isEmpty())
                        .map(AlarmDelivery.State::node)
                        .distinct()
                        .toList()),
                hosts.auditLog(),
                outside,
                windows(),
                newBuckets,
                hosts.tls(),
                operatorKeys(caller, rule),
                keyRights(caller),
                secondFactor(caller.account(), rule),
                factorPolicies(),
                approvals(rule),
                hosts.rescueKey()));
        DiskBackupHealth onDisks = health.diskBackup();
        if (onDisks.state() != DiskBackupHealth.State.UNAVAILABLE) {
            checks.add(checks.indexOf(outside), recoveryKey(onDisks));
        }
        checks.add(checks.indexOf(newBuckets) + 1, RetentionReview.of(hosts, settings, targets));
        checks.addAll(checks.indexOf(newBuckets) + 1, TargetReview.of(targets, identities));
        hosts.trustedNetworks().ifPresent(checks::add);
        if (pairs.isPaired()) {
            checks.add(new Item(
                            "pair", "The other site of the pair", "Run 'coffer admin harden' at the other site too.")
                    .notChecked("Each site has its own destinations, metadata backups and host settings.", List.of()));
        }
        return checks;
    }

    private static Check recoveryKey(DiskBackupHealth backup) {
        Optional<Cause> open = DiskBackupAlarms.notice(backup);
        Item item = new Item(
                "recovery-key",
                "A recovery key for the backup on the data disks",
                open.map(Cause::remedy).orElse("See 'coffer admin health'."));
        if (open.isPresent()) {
            return item.missing(open.get().problem(), List.of());
        }
        return backup.state() == DiskBackupHealth.State.STALLED
                ? item.notChecked("The backup on the data disks is stalled.", List.of())
                : item.met("The cluster keeps this backup, and its key is confirmed as stored elsewhere.");
    }

    private Check metadataBackups() throws RequestException, BackupException {
        Item item = new Item(
                "backups",
                "Metadata backups in another location",
                "Run 'coffer admin backup schedule s3://BUCKET/PREFIX --endpoint URL --every 1h --last 24 --days 30 --key-file FILE'.");
        BackupOrder order =
                backups.agenda().schedule().map(BackupSchedule::order).orElse(null);
        if (order == null) {
            return item.missing("No backups are scheduled.", List.of());
        }
        List<String> place = List.of(order.location());
        String problem = backups.health().problem();
        if (!problem.isEmpty()) {
            return item.missing("Backups are scheduled, but " + problem + '.', place);
        }
        if (order.endpoint().isEmpty()) {
            return item.notChecked("Backups go to a directory. Check that it is mounted from another machine.", place);
        }
        return identities.keys().find(order.accessKey()).isPresent()
                ? item.notChecked(
                        "This store has a key with the id that writes the backups. Check that they go to an independent store.",
                        place)
                : item.met("Backups are scheduled to " + order.location() + " in another store.");
    }

    private Check windows() throws RefusedException, RequestException {
        Set<Long> shrinking =
                new RecoveryWindows(metadata, buckets).shortenings().keySet();
        BucketsReply page = buckets.list(null, "", "", "", Query.MAX_PAGE);
        return new Item(
                        "recovery-windows",
                        "Recovery windows",
                        "Run 'coffer admin bucket window BUCKET 14d' for each bucket. Its present length withdraws a shortening.")
                .judge(
                        page.buckets().stream()
                                .filter(bucket -> bucket.state() == Bucket.State.ACTIVE
                                        && (bucket.window().lengthMillis() == 0
                                                || shrinking.contains(
                                                        bucket.id().value()))
                                        && bucket.settings().partition().lock().defaultRetention() == null)
                                .map(Bucket::qualifiedName)
                                .toList(),
                        "These buckets have no default retention, and their recovery window is missing or about to be shortened.",
                        page.truncated() ? "Only the first " + page.buckets().size() + " buckets were checked." : "",
                        "Every bucket has a recovery window or a default retention.");
    }

    private Check newBuckets() throws RequestException {
        Item item = new Item(
                "new-buckets",
                "A recovery window for new buckets",
                "Run 'coffer admin profile set s3.recovery-window-days=14'.");
        return switches.ofCluster().get(Switch.WINDOW_DAYS) > 0
                ? item.met("New buckets get a window, unless their tenant or account has another setting.")
                : item.missing("The cluster gives new buckets no window.", List.of());
    }

    private Check operatorKeys(Caller caller, SafeguardRule rule) throws RequestException {
        KeyReview keys = KeyReview.ofOperators(identities, caller, clock.millis());
        String gap = keys.complete() ? "" : MORE_KEYS;
        // Only the last use of a key is stored, and this very call may have replaced it.
        if (gap.isEmpty()
                && keys.accessKeys().isEmpty()
                && !rule.secondFactor()
                && !buckets.list(caller.account().id(), "", "", "", 1).buckets().isEmpty()) {
            gap =
                    "The root account owns buckets, and only the last use of a key is known. Programs with the root's or an operator's key cannot write once the second factor is required.";
        }
        return new Item(
                        "operator-keys",
                        "Separate keys for programs",
                        "Give each program its own key with 'coffer admin key create --account root --policy FILE'.")
                .judge(
                        keys.accessKeys(),
                        "These keys of the root or of operators were last used for S3 or Swift. They cannot write while the second factor is required.",
                        gap,
                        "No key of the root or of an operator was last used for S3 or Swift.");
    }

    private Check keyRights(Caller caller) throws RequestException {
        KeyReview keys = KeyReview.ofAll(identities, caller, clock.millis());
        return new Item(
                        "key-rights",
                        "Keys limited to the rights that they use",
                        "See 'coffer admin key report'. Disable unused keys, and replace the others with keys that are limited to their buckets.")
                .judge(
                        keys.accessKeys(),
                        "These keys have been unused for 90 days, or were last used for objects and may also grant rights.",
                        keys.complete() ? "" : MORE_KEYS,
                        "No key has been unused for 90 days, and none that was last used for objects may grant rights.");
    }

    private Check secondFactor(Account root, SafeguardRule rule) throws RequestException {
        Item item = new Item(
                "second-factor",
                "A second factor for operators",
                "Run 'coffer admin second-factor enrol', also with --user NAME for each operator, and then 'coffer admin safeguards set --second-factor on'.");
        List<SecondFactors.Owner> people = new ArrayList<>(List.of(new SecondFactors.Owner(root, null)));
        identities.entities().operators(root.id()).stream()
                .filter(User::enabled)
                .forEach(user -> people.add(new SecondFactors.Owner(root, user)));
        List<String> without = new ArrayList<>();
        for (SecondFactors.Owner person : people) {
            if (person.isOperator()
                    && identities.factors().devices().active(person.id()).isEmpty()) {
                without.add(person.label());
            }
        }
        if (rule.secondFactor()
                && without.isEmpty()
                && people.size() == 1
                && !identities.passwords().rootHasOne(root.id())) {
            return new Item(item.id(), item.title(), "Run 'coffer admin account password root'.")
                    .missing(
                            "It is required, but the root has no password, so it cannot veto once its stolen key is disabled.",
                            List.of());
        }
        return rule.secondFactor()
                ? item.judge(
                        without,
                        "It is required, but these operators have no device, so they cannot veto.",
                        "",
                        "It is required, and every operator has a device.")
                : item.missing(
                        "It is not required, so an operator's key alone can change everything."
                                + (without.isEmpty() ? "" : " These operators have no device."),
                        without);
    }

    private Check factorPolicies() throws RefusedException, RequestException {
        Item item = new Item(
                "factor-policies",
                "Policies that demand a second factor",
                "Let them deny with BoolIfExists and false, or allow with Bool and true.");
        FactorPolicies.Found changed = FactorPolicies.find(buckets, identities);
        String gap = changed.complete() ? "" : " Not all policies could be read.";
        String fault =
                "The meaning of these policies changed in release 0.4.0, which gives aws:MultiFactorAuthPresent the value false in a session without a one-time code.";
        if (!changed.widened().isEmpty()) {
            return item.missing(
                    fault + " Such sessions may have gained access under "
                            + (changed.narrowed().isEmpty()
                                    ? "them."
                                    : "the first " + changed.widened().size() + '.') + gap,
                    Stream.concat(changed.widened().stream(), changed.narrowed().stream())
                            .toList());
        }
        if (!changed.narrowed().isEmpty()) {
            return item.notChecked(
                    fault + " They stop such sessions, but no permanent key. Check that this is intended." + gap,
                    changed.narrowed());
        }
        return item.judge(
                List.of(),
                "",
                gap.strip(),
                "Every stored policy that applies now treats a session without a one-time code like a permanent key. The session policies of programs were not checked.");
    }

    private static Check approvals(SafeguardRule rule) {
        Item item = new Item(
                "approvals",
                "Approval of destructive acts",
                "Run 'coffer admin safeguards set --approvals on --waiting-time 3d', after all other steps.");
        if (!rule.approvals()) {
            return item.missing("One operator can destroy data at once.", List.of());
        }
        if (rule.waitMillis() == 0) {
            return item.met("A protected act needs a second person.");
        }
        Duration wait = Duration.ofMillis(rule.waitMillis());
        return wait.compareTo(SHORTEST_SAFE_WAIT) < 0
                ? item.missing(
                        "The waiting time of " + Durations.print(wait) + " leaves less than a day for a veto.",
                        List.of())
                : item.met("A protected act needs a second person, or waits for " + Durations.print(wait) + '.');
    }
}
