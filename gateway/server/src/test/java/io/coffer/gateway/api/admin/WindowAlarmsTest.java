package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.recovery.HistoryQuery;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.feature.health.Alarm;
import io.coffer.gateway.feature.health.AlarmKind;
import io.coffer.gateway.feature.health.window.WindowWatch;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WindowAlarmsTest extends WindowFixture {
    private List<Alarm> alarms(AlarmKind kind) throws Exception {
        runJobs();
        return health.check().alarms().stream()
                .filter(alarm -> alarm.kind() == kind)
                .toList();
    }

    private List<String> problems() throws Exception {
        return alarms(AlarmKind.UNUSUAL_LOSSES).stream().map(Alarm::problem).toList();
    }

    private void acknowledge() {
        call("POST buckets/backups/acknowledge");
        now += HOUR;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 1500, 7000, 61_000})
    void namesTheKeyAndTheMomentAfterTheLastBackup(long pause) throws Exception {
        String key = user("lab", "restic", "NONE").id();
        for (int backup = 0; backup < 5; backup++) {
            put(key, "locks/" + backup, 150);
            for (int i = 0; i < 4; i++) {
                now += pause;
                put(key, "data/" + (4 * backup + i), 10);
            }
            remove(key, "locks/" + backup);
        }
        assertThat(problems()).isEmpty();

        String before = mark();
        for (int i = 0; i < 20; i++) {
            if (i < 10) {
                put(key, "data/" + i, 10);
            } else {
                remove(key, "data/" + i);
            }
            put("OTHER", "note/" + i, 0);
            now += pause;
            runJobs();
        }
        assertThat(problems())
                .singleElement()
                .asString()
                .contains("20 objects", key + " (user restic of account lab)", before)
                .doesNotContain("OTHER");

        deleteByForce();
        now += 2 * DAY;
        watch = new WindowWatch(metadata, bucketService, clock);
        assertThat(problems()).singleElement().asString().contains(key, "forced deletion", before, "is deleted");
        assertThat(alarms(AlarmKind.UNUSUAL_LOSSES).getFirst().remedy())
                .contains("rollback backups~" + backups.id().value() + " --to " + before);
        assertThat(alarms(AlarmKind.WINDOW_SHORTENING)).isEmpty();

        now += 7 * DAY;
        watch = new WindowWatch(metadata, bucketService, clock);
        assertThat(problems())
                .singleElement()
                .asString()
                .contains("keeps the first of these objects until about 2023-11-28");
        now += 6 * DAY;
        assertThat(problems()).singleElement().asString().contains("have already left the window");
        acknowledge();
        assertThat(problems()).isEmpty();
    }

    @Test
    void aForcedDeletionNeedsNoSize() throws Exception {
        write("KEY", 1);
        deleteByForce();
        assertThat(problems()).singleElement().asString().contains("1 object with", "forced deletion");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7})
    void aRegularPruneBecomesUsualAndHidesNoAttack(int days) throws Exception {
        write("KEY", 100);
        write("KEY", 20);
        assertThat(problems()).hasSize(1);
        acknowledge();
        for (int pruned : List.of(25, 15, 30)) {
            now += days * DAY;
            write("KEY", pruned);
            assertThat(problems()).isEmpty();
        }
        now += 3 * HOUR;
        String before = mark();
        write("KEY", 65);
        assertThat(problems()).singleElement().asString().contains(before);
    }

    @Test
    void aSlowAttackIsTracedBackThroughSteadyExpiry() throws Exception {
        write("KEY", 200);
        String before = "";
        for (int halfHour = 0; halfHour < 80; halfHour++) {
            now += 30 * MINUTE;
            write(BucketActivity.LIFECYCLE, 2);
            if (halfHour == 74) {
                before = mark();
            }
            write("THIEF", halfHour < 74 ? 0 : 1);
        }
        assertThat(problems()).isEmpty();
        write("THIEF", 50);
        assertThat(problems())
                .singleElement()
                .asString()
                .contains("THIEF (deleted)", before)
                .doesNotContain("lifecycle");
    }

    @Test
    void smallLossesAndLockFilesRaiseNothing() throws Exception {
        write("KEY", 200);
        write("KEY", 19);
        for (int i = 0; i < 50; i++) {
            put("KEY", "repo/.lock", 10);
        }
        assertThat(problems()).isEmpty();
        for (int i = 0; i < 50; i++) {
            put("KEY", "blocks/1", 10);
        }
        assertThat(problems()).hasSize(1);
    }

    @Test
    void laterUploadsNeitherRaiseNorHideAnAlarm() throws Exception {
        write("KEY", 200);
        write("KEY", 12);
        now += MINUTE;
        for (int i = 0; i < 15; i++) {
            put("KEY", "blocks/" + i, 10);
        }
        assertThat(problems()).isEmpty();

        now += 2 * DAY;
        write("THIEF", 30);
        now += MINUTE;
        for (int i = 0; i < 400; i++) {
            put("THIEF", "padding/" + i, 10);
        }
        assertThat(problems()).singleElement().asString().contains("30 objects");
    }

    @Test
    void laterLockFilesRaiseNoAlarmAfterARestart() throws Exception {
        write("KEY", 150);
        write("KEY", 12);
        assertThat(problems()).isEmpty();

        now += MINUTE;
        for (int i = 0; i < 60; i++) {
            put("KEY", "locks/" + i, 10);
            remove("KEY", "locks/" + i);
        }
        watch = new WindowWatch(metadata, bucketService, clock);
        assertThat(problems()).isEmpty();
    }

    @Test
    void rollbacksCountAndNeverBecomeUsual() throws Exception {
        write("KEY", 200);
        for (int day = 0; day < 3; day++) {
            now += DAY;
            write(BucketActivity.ROLLBACK, 200);
            assertThat(problems()).singleElement().asString().contains("through a rollback");
            acknowledge();
        }
    }

    @Test
    void paddingHidesNoLossOfObjects() throws Exception {
        write("KEY", 100);
        now += 2 * HOUR;
        for (int i = 0; i < 400; i++) {
            put("THIEF", "padding/" + i, 10);
        }
        now += 10 * MINUTE;
        write("THIEF", 15);
        assertThat(problems()).singleElement().asString().contains("15 objects");
    }

    @Test
    void lockFilesDoNotMakeAnOldBucketLookYoung() throws Exception {
        write("KEY", 100);
        assertThat(problems()).isEmpty();
        now += 2 * HOUR;
        for (int i = 0; i < 400; i++) {
            put("THIEF", "padding/" + i, 10);
            put("THIEF", "lock", 10);
        }
        write("THIEF", 15);
        assertThat(problems()).singleElement().asString().contains("15 objects");
    }

    @Test
    void paddingOfEarlierDaysHidesNoLossOfBytes() throws Exception {
        for (int i = 0; i < 6; i++) {
            put("KEY", "data/" + i, 2000);
        }
        now += 2 * DAY;
        for (int i = 0; i < 200; i++) {
            put("THIEF", "padding/" + i, 2000);
        }
        now += 3 * DAY;
        write("THIEF", 6);
        assertThat(problems()).singleElement().asString().contains("6 objects");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3 * HOUR})
    void theLossOfMostOfASmallBucketCounts(long age) throws Exception {
        write("KEY", 7);
        now += age;
        for (int i = 0; i < 7; i++) {
            assertThat(problems()).hasSize(i > 4 ? 1 : 0);
            remove("THIEF", "data/" + i);
        }
    }

    @Test
    void anAcknowledgementWaitsForTheMessagesAndCoversNoLaterAttack() throws Exception {
        refused(send("POST buckets/backups/acknowledge"), 404, "NoSuchAlarm");
        write("KEY", 20);
        String first = mark();
        write("KEY", 20);
        runJobs();
        call("POST buckets/backups/acknowledge");
        assertThat(problems())
                .singleElement()
                .asString()
                .contains("is acknowledged, and ends by itself at 2023-11-14 22:44 UTC", "20 objects", first);
        assertThat(alarms(AlarmKind.UNUSUAL_LOSSES).getFirst().remedy())
                .contains("may be stolen", "bucket timeline backups'")
                .doesNotContain("rollback", "alarm acknowledge");
        now += 30 * MINUTE;
        write("KEY", 1);
        watch = new WindowWatch(metadata, bucketService, clock);
        assertThat(problems()).isEmpty();

        write("KEY", 20);
        assertThat(problems()).singleElement().asString().contains(first).doesNotContain("acknowledged");
        assertThat(alarms(AlarmKind.UNUSUAL_LOSSES).getFirst().remedy()).contains("rollback backups --to " + first);

        now += 2 * DAY;
        write("KEY", 20);
        assertThat(alarms(AlarmKind.UNUSUAL_LOSSES))
                .extracting(Alarm::id)
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void aShorterWindowIsAnnouncedUntilItIsCancelledOrAcknowledged() throws Exception {
        window(backups, 7);
        assertThat(alarms(AlarmKind.WINDOW_SHORTENING)).singleElement().satisfies(alarm -> {
            assertThat(alarm.problem()).contains("of 14d will be shortened to 7d at about 2023-11-29");
            assertThat(alarm.remedy()).contains("'coffer admin bucket window backups 14d'");
        });
        acknowledge();
        assertThat(alarms(AlarmKind.WINDOW_SHORTENING)).isEmpty();
        window(backups, 0);
        assertThat(alarms(AlarmKind.WINDOW_SHORTENING).getFirst().problem()).contains("switched off");
        window(backups, 14);
        assertThat(alarms(AlarmKind.WINDOW_SHORTENING)).isEmpty();
    }

    @Test
    void manySmallBucketsDoNotHideALargeOne() throws Exception {
        for (int i = 0; i < 23; i++) {
            backups = window(group.given().bucket("bucket-" + i, backups.owner()), 14);
            write("KEY", 10 + i);
            write("KEY", 10 + i);
        }
        assertThat(alarms(AlarmKind.UNUSUAL_LOSSES))
                .extracting(Alarm::subject)
                .hasSize(21)
                .contains("3 more buckets")
                .anyMatch(subject -> subject.startsWith("bucket bucket-22 "));
    }

    @Test
    void theStoredFormIsStable() throws Exception {
        write("", 10);
        mark();
        write("ROOT", 10);
        runJobs();
        assertThat(NamedValue.ofText(metadata, ValueNames.WINDOW_INCIDENTS)
                        .read()
                        .value()
                        .replaceAll("\\d{13,}", "T")
                        .replace('"', '\''))
                .isEqualTo(
                        "[{'bucket':1,'raisedMillis':T,'acknowledgedMicros':0,'losses':{'beforeMicros':T,'lastMicros':T,'objects':10,'bytes':100,'actors':['the access key ROOT (account root)'],'customer':'campus:'},'shortening':null}]");
    }

    @Test
    void anIncidentWithoutACustomerFromAnEarlierVersionIsStillAnAlarm() throws Exception {
        NamedValue.ofText(metadata, ValueNames.WINDOW_INCIDENTS)
                .update(_ ->
                        "[{'bucket':1,'raisedMillis':%d,'acknowledgedMicros':0,'losses':{'beforeMicros':%d,'lastMicros':%d,'objects':10,'bytes':100,'actors':['the access key OLD']},'shortening':null}]"
                                .formatted(now, now * 1000, now * 1000)
                                .replace('\'', '"'));

        assertThat(call("GET health").toString()).contains("the access key OLD");
    }

    @Test
    void onlyNewLossesAreExamined() throws Exception {
        group.forgetCalls();
        watch.offer(List.of());
        watch.run();
        assertThat(group.calls()).isEmpty();

        write("KEY", 1);
        write("KEY", 1);
        runJobs();
        put("KEY", "new", 1);
        runJobs();
        assertThat(group.calls(HistoryQuery.ReadActivity.class)).hasSize(1);
    }

    @Test
    void theNameStillAcknowledgesAfterAnotherBucketHasTakenIt() throws Exception {
        write("KEY", 1);
        deleteByForce();
        group.given().bucket("backups", idOf("lab"));
        assertThat(problems()).hasSize(1);
        acknowledge();
        assertThat(problems()).isEmpty();
    }
}
