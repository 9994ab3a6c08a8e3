package io.coffer.deploy.cli.admin.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.unit.Moments;
import io.coffer.deploy.cli.admin.AdminCommandFixture;
import io.coffer.gateway.api.admin.route.AdminRequest;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RecoveryCommandsTest extends AdminCommandFixture {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final String THEN = "2027-01-10T07:00:00.000001Z";
    private static final String ROLLBACK = "POST /v1/buckets/b~1/rollback";
    private static final String LAST_ROLLBACK = "GET /v1/buckets/b~1/rollback";
    private static final String ACKNOWLEDGEMENT = "POST /v1/buckets/b~1/acknowledge";
    private static final String REFUSAL = "!{\"error\":{\"code\":\"x\",\"message\":\"not now\"}}";
    private static final String RESTORED = "'state':'restored'";

    @Test
    void aTimeMeansExactlyOneMoment() {
        assertThat(Moments.fixed("2027-01-10 08:00", BERLIN).toString()).isEqualTo("2027-01-10T07:00:00Z");
        assertThat(Moments.fixed(THEN, BERLIN).toString()).isEqualTo(THEN);
        assertThat(Moments.fixed("2027-10-31 02:30 +01:00", BERLIN).toString()).isEqualTo("2027-10-31T01:30:00Z");
        assertThatThrownBy(() -> Moments.fixed("2027-10-31 02:30", BERLIN))
                .hasMessageEndingWith("2027-10-31T02:30+02:00 or 2027-10-31T02:30+01:00");
        assertThatThrownBy(() -> Moments.fixed("2027-03-28 02:30", BERLIN)).hasMessageContaining("does not exist");
        assertThat(run("bucket", "view", "create", "b", "--as", "v", "--at", "2027-02-30 08:00"))
                .isEqualTo(2);
        assertThat(run("bucket", "view")).isEqualTo(2);
        assertThat(requests).isEmpty();
    }

    @Test
    void aRollbackAddsUpItsPlanAndStartsOnlyAfterYes() {
        answers.put("POST /v1/buckets/b/rollback/plan", "{\"exactName\":\"b~1\",\"missing\":2,\"next\":\"k\"}");
        answers.put("POST /v1/buckets/b~1/rollback/plan", "{\"missing\":3,\"next\":null}");
        answers.put("POST /v1/buckets/b~1/rollback", "{\"state\":\"done\"}");
        assertThat(run("bucket", "rollback", "b", "--to", THEN)).isOne();
        assertThat(out.toString()).contains("Missing objects to bring back: 5");
        type("n");
        assertThat(run("bucket", "rollback", "b", "--to", THEN)).isOne();
        assertThat(run("bucket", "rollback", "b", "--to", THEN, "--dry-run", "--yes"))
                .isZero();
        assertThat(requests).allMatch(request -> request.contains("/plan "));
        type("y");
        assertThat(run("bucket", "rollback", "b", "--to", THEN)).isZero();
        assertThat(requests.getLast()).startsWith("POST /v1/buckets/b~1/rollback {");
    }

    @Test
    void anUndeletionShowsItsPlanAndNeedsNoAnswerFromAScript() {
        answers.put(
                "POST /v1/buckets/b/rollback/plan",
                "{'exactName':'b~1','to':'%s','undeletes':true,'keepsDates':true,'blocksPublicAccess':true,'changedSettings':['policy']}"
                        .formatted(THEN)
                        .replace('\'', '"'));
        answers.put(
                "POST /v1/buckets/b~1/undelete",
                "{\"state\":\"done\",\"keepsDates\":true,\"restoredBytes\":1,\"warning\":\"Unread.\"}");
        assertThat(run("bucket", "undelete", "b", "--dry-run")).isZero();
        assertThat(out.toString())
                .contains("--keep-public", "shortly before the deletion and are not rolled back: policy");
        assertThat(requests).hasSize(1);

        assertThat(run("bucket", "undelete", "b", "--keep-public")).isZero();
        assertThat(requests.getLast())
                .startsWith("POST /v1/buckets/b~1/undelete")
                .contains("\"keepPublic\":true");
        assertThat(out.toString()).contains("--new-dates", "Unread. 'coffer admin verify");
    }

    @Test
    void aBareMDrawsAWarningAndAtATerminalAQuestion() {
        answers.put("PUT /v1/buckets/b/window", "{}");
        answers.put("GET /v1/buckets/b/window", "{}");
        assertThat(run("bucket", "window", "b", "2min")).isZero();
        assertThat(err.toString()).isEmpty();
        assertThat(run("bucket", "window", "b", "2m")).isZero();
        assertThat(err.toString()).contains("2m means minutes");

        requests.clear();
        type("n");
        assertThat(run("backup-target", "b", "--for", "restic", "--window", "2m"))
                .isOne();
        assertThat(requests).isEmpty();
    }

    @Test
    void leftKeysFailTheCommandAndTheUndoIsQuoted() {
        answers.put(
                "GET /v1/buckets/b/rollback",
                "{\"bucket\":\"b\",\"exactName\":\"b~1\",\"state\":\"done\",\"failed\":1,\"failedKeys\":[\"k\"],\"undoTo\":\"T\",\"prefix\":\"it's $x\\n\"}");
        assertThat(run("bucket", "rollback-status", "b")).isOne();
        assertThat(out.toString())
                .contains("Failed: 1, such as k", "rollback b --to T --prefix='it'\\''s $x'$'\\u000a'''\n");
    }

    @Test
    void anAcknowledgementSaysWhenTheAlarmsEnd() {
        answers.put("POST /v1/buckets/b/acknowledge", "{\"bucket\":\"b\",\"alarms\":1,\"end\":\"T\"}");
        answers.put("POST /v1/safeguards/acknowledge", "{\"alarms\":2,\"end\":\"U\"}");
        assertThat(run("alarm", "acknowledge", "b")).isZero();
        assertThat(out.toString()).contains("Acknowledged the alarm about the bucket b. It ends by itself at T.");
        assertThat(run("alarm", "acknowledge", "--weakened")).isZero();
        assertThat(out.toString()).contains("2 alarms about weakened protection. The last one ends by itself at U.");
    }

    @Test
    void aCopyHasNothingToUndo() {
        answers.put(
                "GET /v1/buckets/b/rollback",
                "{'bucket':'b','to':'T','into':'c','state':'done','changes':1,'restoredBytes':2,'undoTo':'','problem':''}"
                        .replace('\'', '"'));
        assertThat(run("bucket", "rollback-status", "b")).isZero();
        assertThat(out.toString()).isEqualTo("The rollback of b to T into c is done.\n  Changes made: 1, with 2 B\n");
    }

    @Test
    void timesCanBePastedFromAlarmsAndOtherTools() {
        assertThat(List.of("2027-01-10 07:00 UTC", "2027-01-10 02:00:00 -0500", "2027-01-10T08:00:00,000+01:00"))
                .map(typed -> Moments.fixed(typed, BERLIN).toString())
                .containsOnly("2027-01-10T07:00:00Z");
        assertThat(Moments.describe(THEN, BERLIN)).isEqualTo(THEN + " (2027-01-10 08:00 in Europe/Berlin)");
    }

    @Test
    void aLocalTimeNeedsAZoneWithKnownRules() {
        ZoneId guessed = ZoneId.of("GMT+01:00");
        assertThatThrownBy(() -> Moments.fixed("2027-07-01 10:00", guessed)).hasMessageContaining("add an offset");
        assertThat(Moments.describe(Moments.fixed(THEN, guessed).toString(), guessed))
                .isEqualTo(THEN);
    }

    @Test
    void anEmptyPlanStartsNothing() {
        answers.put("POST /v1/buckets/b/rollback/plan", "{\"exactName\":\"b\",\"missing\":0}");
        answers.put("POST /v1/buckets/b/rollback", "{\"state\":\"done\"}");
        assertThat(run("bucket", "rollback", "b", "--to", THEN, "--yes")).isZero();
        assertThat(out.toString()).contains("nothing to roll back");
        assertThat(requests).hasSize(1);
        for (String plan : List.of("\"undeletes\":true", "\"disabledRules\":[\"r\"]")) {
            answers.put("POST /v1/buckets/b/rollback/plan", "{\"exactName\":\"b\"," + plan + "}");
            assertThat(run("bucket", "rollback", "b", "--to", THEN, "--yes")).isZero();
            assertThat(requests.getLast()).startsWith("POST /v1/buckets/b/rollback {");
        }
    }

    @Test
    void aRollbackThatLeavesChangedTagsNamesTheKeysAndFails() {
        answers.put("POST /v1/buckets/b/rollback/plan", "{\"exactName\":\"b\",\"altered\":1}");
        answers.put("POST /v1/buckets/b/rollback", "{\"state\":\"done\",\"altered\":1,\"alteredKeys\":[\"record\"]}");
        assertThat(run("bucket", "rollback", "b", "--to", THEN, "--yes")).isOne();
        assertThat(out.toString()).contains("Changed in place after the moment: 1, such as record");
    }

    @Test
    void aDeletionTellsThatTheWindowKeepsTheData() {
        assertThat(run("bucket", "delete", "b")).isZero();
        assertThat(err.toString()).isEmpty();
        answers.put("GET /v1/buckets/b/window", "{\"lengthSeconds\":60}");
        assertThat(run("bucket", "delete", "b")).isZero();
        assertThat(err.toString()).contains("still take space");
        answers.put("GET /v1/buckets?prefix=b", "{\"items\":[]}");
        answers.put("GET /v1/whoami", "{}");
        assertThat(run("bucket", "show", "b")).isOne();
        assertThat(err.toString()).contains("'coffer admin bucket window b' shows");
    }

    private static final String LISTING_TO_THEN = "GET /v1/unusual-losses?to=" + THEN.replace(":", "%3A");

    /** Lists losses of the bucket b, and lets every step of undo-attack succeed. */
    private void attacked(String members) {
        answers.put("GET /v1/unusual-losses", listing(members));
        answers.put(LISTING_TO_THEN, listing(members));
        listAfter(members.contains(RESTORED) ? "POST /v1/keys/STOLEN/disable" : ROLLBACK, RESTORED);
        answers.put(LAST_ROLLBACK, REFUSAL.replace("\"x\"", "\"NoSuchRollback\""));
        answers.put(ROLLBACK + "/plan", "{}");
        answers.put(ROLLBACK, "{\"state\":\"done\"}");
        answers.put("GET /v1/buckets/b/window", "{}");
        answers.put(ACKNOWLEDGEMENT, "{}");
        for (String key : List.of("STOLEN", "FRESH")) {
            answers.put("GET /v1/keys/" + key, "{\"reach\":\"write\",\"buckets\":[\"b\"]}");
        }
        requests.clear();
    }

    private void listAfter(String request, String members) {
        effects.put(request, () -> answers.put(LISTING_TO_THEN, listing(members)));
    }

    private static String listing(String members) {
        return "{'items':[{'bucket':'b','exactName':'b~1','before':'%s',%s}]}"
                .formatted(THEN, members)
                .replace('\'', '"');
    }

    private List<String> rollbacks() {
        return requests.stream().filter(one -> one.startsWith(ROLLBACK + " ")).toList();
    }

    @Test
    void undoAttackStartsNoRollbackWhosePlanItCouldNotShow() {
        attacked("'enabledKeys':['STOLEN']");
        answers.put(ROLLBACK + "/plan", REFUSAL);
        assertThat(run("undo-attack", "--yes")).isOne();
        assertThat(rollbacks()).isEmpty();
        assertThat(err.toString()).contains("could not roll back b", "not now");
        assertThat(requests).contains("POST /v1/keys/STOLEN/disable").noneMatch(one -> one.startsWith(ACKNOWLEDGEMENT));
    }

    @Test
    void undoAttackFailsAndKeepsTheAlarmIfALoginOrAHostsKeyHasCausedTheLosses() {
        for (String actor : List.of(
                "'logins':['a login of ann']",
                "'otherSenders':['anonymous']",
                "'enabledKeys':['root@store-1_ABC123']")) {
            attacked(actor);
            assertThat(run("undo-attack", "--yes")).as(actor).isOne();
            assertThat(rollbacks()).hasSize(1);
            assertThat(requests).noneMatch(one -> one.startsWith(ACKNOWLEDGEMENT) || one.contains("/disable"));
        }
        assertThat(err.toString())
                .contains("could not end all credentials: a login of ann")
                .contains("could not end all credentials: b has had further losses since the moment, through anonymous")
                .contains("could not end all credentials: the key root@store-1_ABC123");
    }

    @Test
    void undoAttackReportsAnUnreadableAnswerAsOneFailedStep() {
        attacked("'enabledKeys':['STOLEN']");
        answers.put("GET /v1/buckets/b/window", "{\"lengthSeconds\":\"long\"}");

        assertThat(run("undo-attack", "--yes", "--json")).isOne();

        assertThat(out.toString())
                .contains("Done: disable the key STOLEN", "could not keep the recovery window of b: this command");
        assertThat(requests).noneMatch(one -> one.startsWith(ACKNOWLEDGEMENT));
    }

    @Test
    void undoAttackOnlyEndsTheKeysIfTheMomentIsInDoubt() {
        attacked("'state':'needs-moment','moments':['T1','T2'],'enabledKeys':['STOLEN']");
        assertThat(run("undo-attack", "--yes")).isOne();
        assertThat(err.toString()).contains("after T1, and just after T2", "'coffer admin undo-attack b --to TIME'");
        assertThat(requests).filteredOn(one -> !one.startsWith("GET ")).containsExactly("POST /v1/keys/STOLEN/disable");

        attacked("'state':'needs-rollback'");
        assertThat(run("undo-attack", "--yes", "--to", THEN)).isZero();
        assertThat(rollbacks()).singleElement().asString().contains(THEN);
    }

    @Test
    void undoAttackAcknowledgesNoLossesThatFollowedTheRollback() {
        for (String senders : List.of("[]", "['SECOND']")) {
            err.getBuffer().setLength(0);
            attacked("'enabledKeys':['STOLEN']");
            listAfter(ROLLBACK, "'state':'needs-rollback','otherSenders':" + senders);
            assertThat(run("undo-attack", "--yes")).isOne();
            assertThat(err.toString())
                    .contains("lost further objects", "run the command again")
                    .doesNotContain("alarm acknowledge");
            assertThat(disabledKeys()).containsExactly("STOLEN");
            assertThat(requests).noneMatch(one -> one.startsWith(ACKNOWLEDGEMENT));
        }
    }

    @Test
    void undoAttackFailsAndKeepsTheAlarmIfASenderWorksAfterTheRollback() {
        for (String sender :
                List.of("'enabledKeys':['STOLEN']", "'enabledKeys':['SECOND']", "'otherSenders':['THIRD']")) {
            attacked("'enabledKeys':['STOLEN']");
            listAfter(ROLLBACK, RESTORED + "," + sender);
            assertThat(run("undo-attack", "--yes")).as(sender).isOne();
            assertThat(requests).noneMatch(one -> one.startsWith(ACKNOWLEDGEMENT));
        }
        assertThat(err.toString()).contains("caused losses: STOLEN", "caused losses: SECOND", "through THIRD");
    }

    /** Lists the enabled keys that are newer than the attack, and no accounts or users. */
    private void listNewKeys(String... keys) {
        String limit = "limit=" + AdminRequest.MAX_LIMIT;
        answers.put("GET /v1/accounts?" + limit, "{\"items\":[]}");
        answers.put("GET /v1/users?" + limit, "{\"items\":[]}");
        List<String> items = Stream.of(keys)
                .map(key -> "{'accessKey':'%s','enabled':true,'created':'%s'}".formatted(key, THEN))
                .toList();
        answers.put("GET /v1/keys?users=true&" + limit, ("{'items':" + items + "}").replace('\'', '"'));
    }

    @Test
    void undoAttackEndsTheKeysThatAStolenKeyOfAnOperatorCouldCreate() {
        attacked("'enabledKeys':['STOLEN']");
        answers.put("GET /v1/keys/STOLEN", "{\"reach\":\"operator\"}");
        listNewKeys("NEW");
        effects.put("POST /v1/keys/NEW/disable", this::listNewKeys);
        assertThat(run("undo-attack", "--yes")).as("%s", err).isZero();
        assertThat(disabledKeys()).containsExactly("STOLEN", "NEW");
    }

    @Test
    void undoAttackDisablesANewKeyAgainThatTheThiefHasEnabled() {
        answers.put("GET /v1/unusual-losses", "{\"items\":[]}");
        listNewKeys("NEW");
        effects.put("POST /v1/keys/NEW/disable", () -> {
            if (disabledKeys().size() == 2) {
                listNewKeys();
            }
        });
        assertThat(run("undo-attack", "--yes", "--since", THEN)).as("%s", err).isZero();
        assertThat(disabledKeys()).containsExactly("NEW", "NEW");
    }

    @Test
    void undoAttackDisablesAKeyThatHasFollowedAPlanWithoutCredentials() {
        attacked("'logins':[]");
        listNewKeys();
        effects.put(ROLLBACK + "/plan", () -> listNewKeys("NEW"));
        effects.put("POST /v1/keys/NEW/disable", this::listNewKeys);
        assertThat(run("undo-attack", "--yes", "--since", THEN)).as("%s", err).isZero();
        assertThat(disabledKeys()).containsExactly("NEW");
    }

    @Test
    void undoAttackFailsIfAKeyThatNoAlarmNamesIsEnabledAgain() {
        attacked("'otherSenders':['NEW']");
        listNewKeys("NEW");
        effects.put("POST /v1/keys/NEW/disable", this::listNewKeys);
        assertThat(run("undo-attack", "--yes", "--since", THEN)).as("%s", err).isZero();

        attacked("'otherSenders':['NEW']");
        listNewKeys("NEW");
        listAfter(ROLLBACK, RESTORED + ",'otherSenders':['NEW']");
        assertThat(run("undo-attack", "--yes", "--since", THEN)).isOne();
        assertThat(err.toString()).contains("caused losses: NEW");
        assertThat(requests).noneMatch(one -> one.startsWith(ACKNOWLEDGEMENT));
    }

    @Test
    void undoAttackDoesNotUndoARepairToAnotherMomentThatHasFollowedItsPlan() {
        attacked("'state':'needs-rollback'");
        effects.put(ROLLBACK + "/plan", () -> answers.put(LAST_ROLLBACK, "{\"started\":\"T\"}"));
        assertThat(run("undo-attack", "--yes", "--to", THEN)).isOne();
        assertThat(err.toString()).contains("its plan is out of date");
        assertThat(rollbacks()).isEmpty();

        assertThat(run("undo-attack", "--yes", "--to", THEN)).isZero();
        assertThat(rollbacks()).hasSize(1);
    }

    @Test
    void undoAttackDoesNotUndoARepairThatWasRunningDuringItsPlan() {
        attacked("'enabledKeys':['STOLEN']");
        answers.put(LAST_ROLLBACK, "{\"started\":\"T\",\"state\":\"running\"}");
        effects.put(
                "POST /v1/keys/STOLEN/disable",
                () -> answers.put(LAST_ROLLBACK, "{\"started\":\"T\",\"state\":\"done\"}"));
        assertThat(run("undo-attack", "--yes", "--to", THEN)).isOne();
        assertThat(err.toString()).contains("'coffer admin bucket rollback-status b --wait'");
        assertThat(requests).filteredOn(one -> !one.startsWith("GET ")).containsExactly("POST /v1/keys/STOLEN/disable");

        assertThat(run("undo-attack", "--yes", "--to", THEN)).isZero();
        assertThat(rollbacks()).hasSize(1);
    }

    @Test
    void undoAttackStartsNoRollbackWhosePlanIsOutOfDate() {
        for (String now : List.of(listing(RESTORED), listing("'logins':[]").replace(THEN, "2027-01-09T07:00:00Z"))) {
            attacked("'enabledKeys':['STOLEN']");
            effects.put(ROLLBACK + "/plan", () -> answers.put("GET /v1/unusual-losses", now));
            assertThat(run("undo-attack", "--yes")).isOne();
            assertThat(requests)
                    .filteredOn(one -> !one.startsWith("GET ") && !one.contains("/plan "))
                    .containsExactly("POST /v1/keys/STOLEN/disable");
        }
        assertThat(err.toString()).contains("its plan is out of date", "run the command again");
    }

    private List<String> disabledKeys() {
        return requests.stream()
                .filter(one -> one.endsWith("/disable"))
                .map(one -> one.split("/")[3])
                .toList();
    }

    @Test
    void undoAttackTellsHowToFinishABucketWhoseAlarmWasAcknowledged() {
        String stolen = "'acknowledged':true,'enabledKeys':['STOLEN']";
        attacked(stolen);
        answers.put("POST /v1/keys/STOLEN/disable", REFUSAL);
        assertThat(run("undo-attack", "b", "--yes")).isOne();
        assertThat(err.toString()).contains("'coffer admin undo-attack b --to " + THEN + "'");

        attacked(stolen + "," + RESTORED);
        answers.remove("POST /v1/keys/STOLEN/disable");
        assertThat(run("undo-attack", "b", "--yes", "--to", THEN)).isZero();
        assertThat(disabledKeys()).containsExactly("STOLEN");
        assertThat(rollbacks()).isEmpty();
    }

    @Test
    void undoAttackOnlyMentionsAnAcknowledgedBucketWhoseMomentIsInDoubt() {
        attacked("'acknowledged':true,'enabledKeys':['FRESH'],'state':'needs-moment'");
        assertThat(run("undo-attack", "--yes")).isZero();
        assertThat(requests).allMatch(one -> one.startsWith("GET "));
        assertThat(out.toString()).contains("Unless you have repaired it").doesNotContain("Name it to include it");

        assertThat(run("undo-attack", "b", "--yes")).isOne();
        assertThat(rollbacks()).isEmpty();
        assertThat(err.toString()).contains("--to TIME").doesNotContain("alarm acknowledge", "--to " + THEN);
    }

    @Test
    void undoAttackTellsThatTheBytesAreUnreadAndAdvisesNoOtherRollback() {
        attacked("'logins':[]");
        answers.put(
                ROLLBACK,
                "{'bucket':'b','state':'done','keepsDates':true,'restoredBytes':1,'undoTo':'T','warning':'Unread.'}"
                        .replace('\'', '"'));
        assertThat(run("undo-attack", "--yes", "--json")).isZero();
        assertThat(out.toString()).containsOnlyOnce("Unread. 'coffer admin verify b'");

        out.getBuffer().setLength(0);
        assertThat(run("undo-attack", "--yes")).isZero();
        assertThat(out.toString())
                .containsOnlyOnce("Unread. 'coffer admin verify b'")
                .doesNotContain("coffer admin bucket rollback");
    }

    @Test
    void undoAttackTellsHowToAwaitTheRollbackOfAnInterruptedRun() {
        attacked("'logins':[]");
        answers.put(ROLLBACK, REFUSAL.replace("\"x\"", "\"RollbackRunning\""));
        assertThat(run("undo-attack", "--yes")).isOne();
        assertThat(err.toString()).contains("interrupted", "'coffer admin bucket rollback-status b --wait'");
    }

    @Test
    void undoAttackTellsThatAGivenCodeCanExpireDuringThePlan() {
        attacked("'enabledKeys':['STOLEN']");
        answers.put("POST /v1/keys/STOLEN/disable", REFUSAL);
        assertThat(run("undo-attack", "--yes")).isOne();
        assertThat(err.toString()).doesNotContain("expire");

        answers.put("POST /v1/keys/STOLEN/disable", REFUSAL.replace("\"x\"", "\"SecondFactorRequired\""));
        answers.put("GET /v1/second-factor", "{\"enrolled\":true}");
        answers.put("GET /v1/whoami", "{}");
        answers.put("POST /v1/second-factor/session", REFUSAL.replace("\"x\"", "\"InvalidAuthenticationCode\""));
        assertThat(run("undo-attack", "--yes", "--code", "123456")).isOne();
        assertThat(err.toString()).contains("can expire", "at a terminal", "recovery code");
    }

    @Test
    void undoAttackWarnsIfABackupTargetStillHasNoRoom() {
        attacked("'program':'restic','quotaBytes':1000");
        answers.put("POST /v1/backup-targets", "{}");
        answers.put("GET /v1/buckets/b/quota", "{\"bytes\":1000,\"usedBytes\":899}");
        assertThat(run("undo-attack", "--yes")).isZero();
        assertThat(err.toString()).isEmpty();

        answers.put("POST /v1/backup-targets", "{\"accessKey\":\"SECOND\"}");
        answers.put("GET /v1/buckets/b/quota", "{\"bytes\":1000,\"usedBytes\":900}");
        assertThat(run("undo-attack", "--yes")).isZero();
        assertThat(err.toString()).contains("new backups may fail", "'coffer admin quota set b --bytes SIZE'");
    }
}
