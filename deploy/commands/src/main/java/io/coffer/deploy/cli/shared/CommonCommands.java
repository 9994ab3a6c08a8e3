package io.coffer.deploy.cli.shared;

import java.util.Map;
import java.util.Optional;

/**
 * The commands that most operators need: the two short help screens that list them, and the examples with which their own help begins. The
 * screens are plain text, so that printing one builds no command.
 */
public final class CommonCommands {
    private static final String COFFER = """
            Usage: coffer COMMAND
            Coffer is an on-premise object store with the Amazon S3 API.

            Set up a cluster, as root:
              setup     Create the cluster on its first host, and print the join line.
              join      Add another host: paste the join line there.

            Manage it, as root on one of its hosts:
              admin     Status, buckets, keys, backup targets, hardening and rollback.
                        Continue with 'coffer admin --help'.

            Maintain this host, as root:
              disk add  Add a disk to this host, or replace one of its disks.
              restart   Restart without downtime, as after installing an upgrade.
              recover   Bring the cluster back after the loss of most of its hosts.

            Try Coffer without a cluster:
              server    Run a whole store in one process.

            'coffer COMMAND --help' has examples. 'coffer --help-all' lists all commands.
            """;

    private static final String ADMIN = """
            Usage: coffer admin COMMAND
            Use the store:
              status             Show whether all is well, and the alarms with their remedy.
              top                Show who causes the load and the errors.
              bucket create      Create a bucket.
              bucket list        List the buckets.
              key create         Create an access key for an application.
              backup-target      Create a protected bucket and a key for a backup program.
              harden             Protect the store against a stolen key, step by step.
            After an attack or a mistake:
              undo-attack        Disable the stolen keys, roll back, and make new keys.
              secrets renew      Replace all secrets after a break-in on a host.
              key disable        Stop one key.
              bucket timeline    Check when the losses began.
              bucket rollback    Return one bucket to an earlier moment.
              alarm acknowledge  End an alarm about losses that you intended.
              approval list      Show the acts that wait for approval, and veto a thief's.
            Maintain hosts and disks:
              host list          List the hosts and their state.
              disk list          List the disks of all hosts and their state.
              token create       Print a join line for a new host.
              host replace       Print a join line for the successor of a host.
              upgrade check      Check an upgrade before 'coffer restart' on each host.
              upgrade finish     Complete the upgrade when all hosts run the new release.
            Each has --help with examples. 'coffer admin --help-all' lists all commands.
            """;

    private static final String APPROVALS = """
            On a hardened store, a destructive act is refused and becomes a request.
            Read the open requests:
              coffer admin approval list
              coffer admin approval show 3f9a01c27e
            Veto a request that you do not expect:
              coffer admin approval veto 3f9a01c27e
            Approve another operator's request, who then repeats the command:
              coffer admin approval approve 3f9a01c27e
            An operator who is alone repeats the command after the waiting time instead.
            """;

    private static final String UPGRADE = """
            Install the new package on a host, and check the store:
              coffer admin upgrade check
            Then, on each host in turn, install the package and run:
              coffer restart
            When all hosts work with the new release, give up the way back:
              coffer admin upgrade finish
            """;

    /** The indented lines are commands. */
    private static final Map<String, String> EXAMPLES = Map.ofEntries(
            Map.entry("coffer setup", """
                    Run it as root on the first host. It asks its questions, and changes nothing
                    until you confirm its plan:
                      coffer setup
                    Paste the join line that it prints on the other hosts. Then check the cluster:
                      coffer admin status
                    """),
            Map.entry("coffer join", """
                    As root on the new host, paste the line that 'coffer setup' printed:
                      coffer join store-1:9100 TOKEN
                    The line is valid for an hour. A host of the cluster prints a new one:
                      coffer admin token create --role host --bare
                    """),
            Map.entry("coffer disk add", """
                    List the disks of this host with their serial numbers:
                      coffer disk add
                    Add a blank disk:
                      coffer disk add --format ZL2A0K7P
                    Put it in the place of a failed or worn disk:
                      coffer disk add --format ZL2A0K7P --replace /disks/2
                    """),
            Map.entry("coffer restart", UPGRADE),
            Map.entry("coffer recover", """
                    Run it as root on one host, with the recovery key that 'coffer setup' printed:
                      coffer recover --key-file recovery-key.txt
                    Paste the line that it prints on the other hosts. If only one host has failed,
                    the cluster still works, and you replace that host instead:
                      coffer admin host replace store-2
                    """),
            Map.entry("coffer server", """
                    Keep the store in the directory 'data':
                      coffer server data
                    """),
            Map.entry("coffer admin status", """
                    On a host of the cluster, root needs no key:
                      coffer admin status
                    Elsewhere, set COFFER_ACCESS_KEY and COFFER_SECRET_KEY, and name the store:
                      coffer admin status --admin https://store-1:9001 --ca ca.pem
                    """),
            Map.entry("coffer admin top", """
                    Show the keys, addresses and buckets with the most errors:
                      coffer admin top --sort errors
                    If requests stay slow, the status names the cause:
                      coffer admin status
                    """),
            Map.entry("coffer admin bucket create", """
                    Create a bucket, and keep its deleted and overwritten objects for 14 days:
                      coffer admin bucket create photos
                      coffer admin bucket window photos 14d
                    """),
            Map.entry("coffer admin bucket list", """
                    List the buckets, and look at one:
                      coffer admin bucket list
                      coffer admin bucket show photos
                    """),
            Map.entry("coffer admin key create", """
                    Create a key that can read and write only the bucket 'photos':
                      coffer admin key create --account root --purpose write --bucket photos
                    """),
            Map.entry("coffer admin backup-target", """
                    Create the bucket 'backups', and print the settings for restic:
                      coffer admin backup-target backups --for restic
                    Print them with a new key, as after a theft. Earlier keys stay as they are:
                      coffer admin backup-target backups --for restic --existing
                    """),
            Map.entry("coffer admin harden", """
                    Run it when all hosts have joined. It needs an authenticator app, a mail server
                    or webhook for alarms, a syslog server or webhook for the audit log, and
                    another S3 store or a network mount for metadata backups. You can skip any
                    step, and run it again:
                      coffer admin harden
                    Afterwards, changes ask for a one-time code, which lasts for an hour, and
                    destructive acts wait for an approval:
                      coffer admin approval list
                    """),
            Map.entry("coffer admin undo-attack", """
                    Undo the losses that the alarms in 'coffer admin status' name:
                      coffer admin undo-attack
                    If the thief also had a session of the operator ann, and began two days ago:
                      coffer admin undo-attack --operator ann --to 2d
                    """),
            Map.entry("coffer admin secrets renew", """
                    As root on a host that you trust, name all hosts that you still trust:
                      coffer admin secrets renew --trust store-1,store-2,store-3
                    On a single node:
                      coffer admin secrets renew
                    """),
            Map.entry("coffer admin key disable", """
                    The alarm in 'coffer admin status' names a stolen key. Or find it in the list:
                      coffer admin key list
                      coffer admin key disable AKIAEXAMPLE
                    This can be undone:
                      coffer admin key enable AKIAEXAMPLE
                    """),
            Map.entry("coffer admin bucket timeline", """
                    Show the last day, and find the moment before the first unexpected losses:
                      coffer admin bucket timeline backups --from 1d
                    """),
            Map.entry("coffer admin bucket rollback", """
                    Disable a stolen key first. Then give the moment that the alarm or
                    'coffer admin bucket timeline' names:
                      coffer admin bucket rollback backups --to 2030-01-31T08:00:12Z
                    """),
            Map.entry("coffer admin alarm acknowledge", """
                    When a bucket is restored, end the alarm about its losses. That alarm lasts
                    for at least 30 minutes, so that a thief cannot silence it:
                      coffer admin alarm acknowledge backups
                    Accept a change of the protection that you expected, as after hardening:
                      coffer admin alarm acknowledge --weakened
                    """),
            Map.entry("coffer admin approval", APPROVALS),
            Map.entry("coffer admin approval list", APPROVALS),
            Map.entry("coffer admin host list", """
                    List the hosts, and look at one:
                      coffer admin host list
                      coffer admin host show store-2
                    Before you switch a host off for a while, postpone the rebuild of its data:
                      coffer admin host maintain store-2 --for 2h
                    """),
            Map.entry("coffer admin disk list", """
                    Find a failed disk:
                      coffer admin disk list
                    Put a blank disk into its host, and replace the failed one there:
                      coffer disk add --format ZL2A0K7P --replace /disks/2
                    """),
            Map.entry("coffer admin token create", """
                    Print a join line, and paste it as root on the new host:
                      coffer admin token create --role host --bare
                    """),
            Map.entry("coffer admin host replace", """
                    Run it on a host that works, and paste its join line on the new machine:
                      coffer admin host replace store-2
                    Follow the progress:
                      coffer admin host show store-2
                    """),
            Map.entry("coffer admin upgrade check", UPGRADE),
            Map.entry("coffer admin upgrade finish", UPGRADE));

    private CommonCommands() {}

    /** @param command a whole name, such as {@code coffer admin} */
    public static Optional<String> screen(String command) {
        return Optional.ofNullable(
                Map.of("coffer", COFFER, "coffer admin", ADMIN).get(command));
    }

    /** @param command a whole name, such as {@code coffer admin status} */
    public static Optional<String> examples(String command) {
        return Optional.ofNullable(EXAMPLES.get(command));
    }
}
