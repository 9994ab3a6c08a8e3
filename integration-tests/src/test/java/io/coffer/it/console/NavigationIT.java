package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The menu, the palette and the shared table, and the promises that every page keeps. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
final class NavigationIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    /** The menu of release 0.3.0. */
    private static final String RELEASED =
            "/buckets /keys /usage /inventories /events /people /tenants /quotas /rate-limits /profiles /audit /overview /hardware /protection /tiers /replication /requests /pair /backups /system";

    /** An address, and words that find it in English, German and Korean. */
    private static final String WORDS = """
            /overview | alarm, health | Alarm | 알람, 경보
            /buckets | upload a file, download | Datei löschen, loschen | 파일 업로드
            /buckets?do=create | add a bucket | einen Bucket anlegen | 버킷 생성
            /buckets?do=restore | roll-back | zurucksetzen | 롤백
            /domains | cname | Domane | 도메인
            /events | webhook | Benachrichtigung | 웹훅
            /inventories | inventory | Bestand | 보고서
            /keys | rotate my key | Schlussel | 자격 증명
            /encryption-keys | kms | Verschlüsselung | 암호화
            /usage | traffic | Verbrauch | 트래픽
            /usage/statements | invoice | Rechnung | 청구서
            /usage/prices | price list | Preisliste | 요금
            /quotas | quota | Kontingent | 쿼터
            /rate-limits | throttle | drosseln | 대역폭
            /tenants?do=create | new customer | neuer Kunde | 고객 추가
            /people | reset password | Passwort zurücksetzen | 비밀번호 재설정
            /people/groups | members | Mitglieder | 구성원
            /people/roles | assume role | Rolle | 역할
            /people/policies | permissions | Rechte | 권한
            /people/accounts | suspend account | Konto | 계정 정지
            /people/check | why denied | warum verweigert | 거부 이유
            /security | two factor, twofactor, veto | Zwei-Faktor | 2단계 인증
            /audit | sign-in, signin | Anmeldungen | 로그인 기록
            /requests | slow | langsam | 느린
            /top | busiest | Last | 부하
            /system/jobs | pause job | Job anhalten | 일시 중지
            /hardware | end maintenance, end the maintenance, drain | Wartung beenden | 유지보수 종료
            /protection | erasure coding | Redundanz | 이레이저
            /verification | scrub | Prufsumme | 무결성
            /tiers | glacier | Archiv | 아카이브
            /replication | mirror | spiegeln | 미러
            /pair | fail-over | Ausfall | 장애 조치
            /backups | back up now, backup now | jetzt sichern | 지금 백업
            /system/settings | ldap, single sign-on | Anmeldung | 구성
            /profiles | switches | Schalter | 스위치
            /system/certificates | renew certificate | Zertifikat erneuern | 인증서 갱신
            /system/monitoring | alarm, test message, support bundle | Testnachricht | 테스트 메시지
            /system/monitoring?do=webhook | webhook, web-hook, alarm | Webhook | 웹훅
            /system/monitoring?do=email | e-mail, email, e mail | E-Mail, Email | 이메일
            /system/monitoring?do=log-level | log level, log-level, debug | Loglevel, Log Level andern | 로그 레벨
            /system/branding | logo | Farbe | 로고
            /system/upgrade | update | aktualisieren | 업데이트
            """;

    @ParameterizedTest
    @ValueSource(strings = {"FULL", "READ_ONLY", "TENANT_ADMIN", "NONE"})
    void everyOfferedPageOpensWithoutARefusalAndLinksToTheManual(String role, Store root) {
        String name = unique();
        String account = "root";
        if (role.equals("TENANT_ADMIN")) {
            account = unique();
            admin(root, "POST tenants", "{'name':'%s'}", account);
            admin(root, "POST accounts", "{'name':'%1$s','tenant':'%1$s'}", account);
        }
        String users = "accounts/" + account + "/users";
        admin(root, "POST " + users, "{'name':'%s'}", name);
        admin(root, "PUT " + users + "/" + name + "/operator", "{'role':'%s'}", role);
        admin(root, "PUT " + users + "/" + name + "/policies/AmazonS3ReadOnlyAccess", "");
        JsonNode key = admin(root, "POST keys", "{'account':'%s','user':'%s'}", account, name);
        List<String> offered =
                new ArrayList<>(List.of(account.equals("root") ? "/buckets/" + root.newBucket() : "/buckets"));
        try (Console console = CHROMIUM.open(root.adminEndpoint(), options -> options.setViewportSize(390, 800))
                .signIn(key.get("accessKey").asString(), key.get("secretKey").asString())) {
            Page page = console.page();
            List<String> refused = new ArrayList<>();
            Set<Request> running = new HashSet<>();
            page.onRequest(running::add);
            page.onRequestFinished(running::remove);
            page.onRequestFailed(running::remove);
            page.onResponse(response -> {
                if (response.status() == 403) {
                    refused.add(response.url());
                }
            });
            for (int next = 0; next < offered.size(); next++) {
                String address = offered.get(next);
                console.go(address).link("Manual for this page").waitFor();
                page.waitForCondition(
                        () -> page.locator(".mantine-Skeleton-root").count() == 0 && running.isEmpty());
                console.assertAccessible();
                assertThat(refused).as(address).isEmpty();
                assertThat(page.evaluate("document.documentElement.scrollWidth"))
                        .as(address)
                        .isEqualTo(390);
                String manual = console.link("Manual for this page").getAttribute("href");
                assertThat(page.request()
                                .get(root.adminEndpoint().resolve("/" + manual).toString())
                                .text())
                        .as(manual)
                        .contains("<h1", manual.contains("#") ? "id=\"" + manual.replaceAll(".*#", "") : "<main>");
                page.locator(".navigation a, .tabs a").all().stream()
                        .map(link -> link.getAttribute("href").replaceAll("^#|\\?.*", ""))
                        .distinct()
                        .filter(found -> !offered.contains(found))
                        .toList()
                        .forEach(offered::add);
            }
            assertThat(offered).contains("/keys");
            assertThat(offered.contains("/events")).isEqualTo(!role.equals("NONE"));
        }
    }

    @Test
    void anOperatorBeginsAtTheOverviewAndReleasedAddressesLeadToPages(Store root) {
        try (Console console = CHROMIUM.signedIn(root).go("/")) {
            assertThat(console.find(AriaRole.HEADING, "Overview")).isVisible();
            assertThat(console.page().locator(".navigation a")).hasCount(11);
            for (String address : RELEASED.split(" ", -1)) {
                assertThat(console.go("/nowhere").text("This page is not available"))
                        .isVisible();
                assertThat(console.go(address).link("Manual for this page")).isVisible();
            }
        }
    }

    @Test
    void thePaletteFindsPagesNamesAndActionsByKeyboard(Store root) {
        String bucket = root.newBucket();
        String user = unique();
        String tenant = unique();
        admin(root, "POST accounts/root/users", "{'name':'%s'}", user);
        admin(root, "POST tenants", "{'name':'%s'}", tenant);
        try (Console console = CHROMIUM.signedIn(root).go("/keys")) {
            console.link("Buckets").waitFor();
            for (String name : List.of(bucket, user, tenant)) {
                jump(console, name, name);
                assertThat(console.find(AriaRole.HEADING, name)).isVisible();
            }
            jump(console, "drives", "Hardware");
            assertThat(console.find(AriaRole.HEADING, "Hardware")).isVisible();
            for (String thing : List.of("bucket", "key", "user", "tenant")) {
                jump(console, "new " + thing, "Create " + thing);
                assertThat(console.page().getByRole(AriaRole.DIALOG).locator("form"))
                        .isVisible();
                console.button("Cancel").press("Enter");
            }
        }
    }

    @Test
    void thePaletteOpensTheDialogsOfTasks(Store root) {
        String bucket = root.newBucket();
        try (Console console = CHROMIUM.signedIn(root).go("/keys")) {
            console.link("Buckets").waitFor();
            for (String[] task : new String[][] {
                {"rollback", "Restore a bucket", "Choose the bucket to restore"},
                {"undelete", "Bring a deleted bucket back", "Choose the deleted bucket"},
                {"replace disk", "Replace a disk", "Open the disk on this page"},
                {"add disk", "Add a disk", "A disk is added on its host"},
                {"add host", "Add a host", "Add a host"},
                {"set quota", "Set a quota", "quota"},
                {"schedule backup", "Schedule metadata backups", "Backup location"},
                {"default window", "Set the default recovery window", "s3.recovery-window-days"},
                {"webhook alarms", "Send alarms to a webhook", "Alarms by webhook"},
                {"e-mail", "Send alarms by e-mail", "Alarms by e-mail"},
                {"log level", "Change a log level", "Logger"},
                {"longest retention", "Set the longest retention", "longest-retention"},
                {"syslog audit", "Send the audit log to syslog", "audit.syslog"}
            }) {
                jump(console, task[0], task[1]);
                assertThat(console.page().locator("[role=dialog]:not(:has([role=combobox][aria-label^=Search]))"))
                        .containsText(task[2]);
                console.assertAccessible();
                console.button("Close").click();
                console.page()
                        .waitForFunction(
                                "!document.querySelector('[role=dialog]') && document.activeElement !== document.body");
            }
            jump(console, "harden", "Harden the store");
            assertThat(console.find(AriaRole.HEADING, "Hardening")).isInViewport();

            jump(console, "restore", "Restore a bucket");
            console.page()
                    .getByRole(AriaRole.DIALOG)
                    .getByRole(AriaRole.SEARCHBOX)
                    .fill(bucket);
            console.link(bucket).click();
            assertThat(console.find(AriaRole.REGION, "Recovery window")).isVisible();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "de", "ko"})
    void thePaletteKnowsTheOrdinaryWords(String language, Store root) {
        try (Console console = CHROMIUM.open(root.adminEndpoint(), options -> options.setLocale(language))
                .signIn(root.accessKey(), root.secretKey())
                .go("/keys")) {
            Page page = console.page();
            page.locator(".navigation a").first().waitFor();
            page.keyboard().press("Control+k");
            for (String line : WORDS.lines().toList()) {
                String[] cells = line.split(" *\\| *", -1);
                for (String words : cells[1 + List.of("en", "de", "ko").indexOf(language)].split(", ", -1)) {
                    page.getByRole(AriaRole.COMBOBOX).fill(words);
                    assertThat(page.locator("[role=option][value='%s']".formatted(cells[0]))
                                    .count())
                            .as("%s for '%s'", cells[0], words)
                            .isOne();
                }
            }
        }
    }

    @Test
    void thePaletteOffersOnlyThePermittedTasks(Store root) {
        try (Store account = root.newAccount();
                Console console = CHROMIUM.signedIn(account).go("/keys")) {
            console.link("Buckets").waitFor();
            console.page().keyboard().press("Control+k");
            console.field("Search or jump to").fill("ransomware");
            assertThat(console.page().getByRole(AriaRole.OPTION)).containsText(new String[] {
                "Set up a backup target", "Restore a bucket", "Bring a deleted bucket back", "Set a recovery window"
            });
            for (String task : List.of("harden the store", "replace disk", "add host", "upgrade")) {
                console.field("Search or jump to").fill(task);
                assertThat(console.page().getByRole(AriaRole.OPTION)).hasCount(0);
            }
        }
    }

    @Test
    void sortingIncludesThePagesThatWereNotYetLoaded(Store root) {
        try (Store store = root.newAccount();
                Console console = CHROMIUM.signedIn(store)) {
            String last = Stream.generate(store::newBucket)
                    .limit(210)
                    .max(String::compareTo)
                    .orElseThrow();
            store.request("PUT", "/" + last + "/file").body("x").send();
            console.go("/buckets").button("Sort by Size").press("Enter");
            assertThat(console.page().locator("tbody tr").first()).containsText(last);
        }
    }

    private static void jump(Console console, String typed, String found) {
        console.page().keyboard().press("Control+k");
        assertThat(console.field("Search or jump to")).isFocused();
        console.page().keyboard().insertText(typed);
        assertThat(console.page().locator("[data-combobox-selected]")).containsText(found);
        console.assertAccessible();
        console.page().keyboard().press("Enter");
    }

    private static String unique() {
        return "n" + UUID.randomUUID().toString().substring(0, 8);
    }

    private static JsonNode admin(Store store, String call, String body, Object... values) {
        String[] words = call.split(" ", 2);
        var answer = store.admin(words[0], "/v1/" + words[1])
                .body(body.replace('\'', '"').formatted(values))
                .send();
        assertThat(answer.status()).as(answer.text()).isLessThan(300);
        return JsonMapper.shared().readTree(answer.text());
    }
}
