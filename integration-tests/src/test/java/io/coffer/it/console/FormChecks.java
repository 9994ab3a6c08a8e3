package io.coffer.it.console;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.TimeoutError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * The rules for every page, form and field. No change reaches the store: each is held, and then fails.
 *
 * <ul>
 *   <li>A double click sends a change once, and a form cannot be cancelled while its outcome is unknown.
 *   <li>A failed change is reported, and never as a success. Cancel sends nothing.
 *   <li>A field keeps what is typed, shows how it has understood it, and blocks its form if it has not.
 *   <li>Nothing lies beyond the edge of the screen, no Markdown is shown, and the focus is never lost.
 * </ul>
 */
final class FormChecks {
    /** By the kind of a field. */
    static final Map<String, Sample> SAMPLES = Map.of(
            "count", new Sample("1,000", "", "1.5", "3"),
            "size", new Sample("1,5 mb", "1,500,000 bytes", "20", "1 GB"),
            "bandwidth", new Sample("80 Mbit/s", "10,000,000 bytes/s", "10 Mb/s", "10 MB/s"),
            "duration", new Sample("1.5 days", "36 hours", "6 months", "1h"),
            "moment", new Sample("2040-1-31 14:30 UTC", "2040", "2040-02-30", "in 2 days"),
            "day", new Sample("2040-1-31", "Jan 31, 2040", "2040-02-30", "in 2 days"),
            "key", new Sample("/logs/", "Read as “logs/”", "s3://elsewhere/logs/", "logs/"),
            "place", new Sample("s3://archive/logs", "Read as “archive/logs”", "", "archive"),
            "names", new Sample("root; acme", "root, acme", "", "root"));

    /** The calls that are no GET, and still only read. */
    private static final Pattern READING =
            Pattern.compile("/v1/(session/renew|explain|policies/check|\\w+/plan)$|dryRun=true");

    private static final String DOUBLE_CLICK = "button => { button.focus(); button.click(); button.click(); }";
    private static final String FAILURE = "[role=alert]:has-text('cannot be reached')";
    private static final String SUCCESS = ".mantine-Notification-root[role=status]:has(.lucide-check)";
    private static final String BEYOND_THE_EDGE = """
            root => [...root.querySelectorAll('td, button, input, select, .tabs a')]
              .filter(each => each.checkVisibility({visibilityProperty: true}) && !each.closest('.mantine-TableScrollContainer-scrollContainer'))
              .filter(each => {
                const box = each.getBoundingClientRect();
                return box.right > innerWidth + 1 || (each.matches('.data-table td') && box.width < 36);
              })
              .map(each => each.innerText || each.outerHTML.slice(0, 200))""";
    private static final String MARKDOWN = """
            root => {
              const copy = root.cloneNode(true);
              copy.querySelectorAll('pre, code, style, .cm-editor').forEach(each => each.remove());
              return copy.textContent.match(/.{0,30}(`|\\]\\(|\\*\\*).{0,30}/g) ?? [];
            }""";

    /**
     * @param understood a part of the field's explanation of {@code typed}
     * @param wrong empty if the field takes every text
     * @param usual a value that most forms accept
     */
    record Sample(String typed, String understood, String wrong, String usual) {}

    final List<String> faults = new ArrayList<>();
    final Set<String> opened = new TreeSet<>();
    final Set<String> sent = new TreeSet<>();
    final Set<String> kinds = new TreeSet<>();

    private final Page page;
    private final Set<Request> reading = new HashSet<>();
    private final List<Route> held = new ArrayList<>();

    FormChecks(Console console) {
        page = console.page();
        page.onRequestFinished(reading::remove);
        page.onRequestFailed(reading::remove);
        page.onRequest(request -> {
            if (!changes(request)) {
                reading.add(request);
            }
        });
        page.route(Pattern.compile("/(v1|s3)/"), route -> {
            if (changes(route.request())) {
                held.add(route);
            } else {
                route.resume();
            }
        });
        page.onFileChooser(_ -> {});
    }

    private static boolean changes(Request request) {
        return !request.method().matches("GET|HEAD")
                && !READING.matcher(request.url()).find();
    }

    String summary() {
        return "%d forms were opened, and %d were sent. Not sent: %s"
                .formatted(
                        opened.size(),
                        sent.size(),
                        opened.stream().filter(form -> !sent.contains(form)).toList());
    }

    void fault(String place, String what) {
        faults.add(place + ": " + what);
        System.out.println("fault at " + faults.getLast());
    }

    private void require(boolean condition, String place, String otherwise) {
        if (!condition) {
            fault(place, otherwise);
        }
    }

    /** Waits until the page has got and shown all that it reads. */
    void settle() {
        do {
            page.waitForCondition(() -> reading.isEmpty() && (!held.isEmpty() || count(".mantine-Skeleton-root") == 0));
            page.evaluate("() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
        } while (!reading.isEmpty());
    }

    private int count(String selector) {
        return page.locator(selector).count();
    }

    void page(String address) {
        region(address, page.locator("main"));
    }

    private void region(String place, Locator region) {
        List<?> cut = (List<?>) region.evaluate(BEYOND_THE_EDGE);
        require(cut.isEmpty(), place, "beyond the edge, or too narrow: " + cut);
        List<?> raw = (List<?>) region.evaluate(MARKDOWN);
        require(raw.isEmpty(), place, "raw Markdown: " + raw);
        for (Locator field : region.locator("input[data-kind]:visible:enabled").all()) {
            field(place, field);
        }
    }

    private void field(String place, Locator field) {
        String kind = field.getAttribute("data-kind");
        Sample sample = SAMPLES.get(kind);
        if (sample == null) {
            return;
        }
        kinds.add(kind);
        String before = field.inputValue();
        field.fill("");
        field.pressSequentially(sample.typed);
        require(field.inputValue().equals(sample.typed), place, sample.typed + " has become " + field.inputValue());
        String note = field.locator("xpath=../following-sibling::*[contains(@class, 'understood')]")
                .textContent();
        // A form may object to the sample instead.
        require(note.contains(sample.understood) || !isValid(field), place, sample.typed + " is explained as " + note);
        if (!sample.wrong.isEmpty()) {
            field.fill(sample.wrong);
            require(!isValid(field), place, sample.wrong + " is accepted as a " + kind);
        }
        field.fill(before);
    }

    private static boolean isValid(Locator input) {
        return (Boolean) input.evaluate("input => input.validity.valid");
    }

    /** Presses a button twice, and checks the change or the dialog that follows. */
    void press(String place, Locator button) {
        button.evaluate(DOUBLE_CLICK);
        settle();
        if (held.isEmpty() && count("[role=dialog]") == 0) {
            // React shows a lazily loaded dialog with a timer of up to 300 ms, which runs before this later one.
            page.evaluate("() => new Promise(done => setTimeout(done, 300))");
            settle();
        }
        if (!held.isEmpty()) {
            failChange(place);
        } else if (count("[role=dialog]") > 0) {
            dialog(place, page.locator("[role=dialog]").last());
        }
        while (count("[role=dialog]") > 0) {
            page.locator("[role=dialog] header button").last().evaluate("button => button.click()");
            settle();
            require(held.isEmpty(), place, "closing the dialog sends a change");
            dropChanges();
        }
        expect(() -> count("body :focus") > 0, place, "the focus is lost");
        page.locator(".mantine-Notification-root [aria-label=Close]")
                .evaluateAll("all => all.forEach(each => each.click())");
        page.waitForCondition(() -> count(".mantine-Notification-root") == 0);
    }

    private void dialog(String place, Locator dialog) {
        region(place, dialog);
        Locator submit = dialog.locator(".dialog-buttons [type=submit]");
        if (submit.count() == 0) {
            return;
        }
        opened.add(place);
        complete(dialog);
        settle();
        if (submit.isDisabled() || !(Boolean) submit.evaluate("button => button.form.checkValidity()")) {
            return;
        }
        submit.evaluate(DOUBLE_CLICK);
        do {
            settle();
        } while (held.isEmpty() && count(".dialog-buttons [data-loading]") > 0);
        if (held.isEmpty()) {
            return;
        }
        sent.add(place);
        expect(
                () -> count(".dialog-buttons:not([data-stoppable]) button:enabled") == 0,
                place,
                "it can be cancelled halfway");
        failChange(place);
    }

    /** Like {@link #require}, for a condition that the page may need a moment for. */
    private void expect(BooleanSupplier condition, String place, String otherwise) {
        try {
            page.waitForCondition(condition);
        } catch (TimeoutError _) {
            fault(place, otherwise);
        }
    }

    /** Fills the fields that a form needs. If that is not enough, it fills all empty ones. */
    private void complete(Locator dialog) {
        Locator submit = dialog.locator(".dialog-buttons [type=submit]");
        for (String needed : List.of(":is([required], [data-autofocus])", "")) {
            String selector =
                    ":is(input:is(:not([type]), [type=text], [type=password]), textarea):visible:enabled:not([readonly])";
            for (int index = 0; index < dialog.locator(selector + needed).count(); index++) {
                Locator input = dialog.locator(selector + needed).nth(index);
                if (input.inputValue().isEmpty()) {
                    input.fill(valueFor(input));
                }
            }
            if (submit.isEnabled()) {
                return;
            }
        }
    }

    private static String valueFor(Locator input) {
        Sample sample = SAMPLES.get(String.valueOf(input.getAttribute("data-kind")));
        String label = String.valueOf(input.evaluate("input => input.labels[0]?.innerText ?? ''"));
        return sample != null
                ? sample.usual
                : label.matches("Type “.*” to confirm")
                        ? label.replaceAll("^Type “|” to confirm$", "")
                        : "sample-with-20-signs";
    }

    private void failChange(String place) {
        List<String> calls = held.stream()
                .map(Route::request)
                .map(request -> request.method() + " " + request.url() + " " + request.postData())
                .toList();
        require(Set.copyOf(calls).size() == calls.size(), place, "sent twice: " + calls);
        BooleanSupplier isReported = () -> {
            dropChanges();
            return count(FAILURE) > 0;
        };
        expect(isReported, place, "no failure is shown for " + calls);
        require(count(SUCCESS) == 0, place, "a failed change is reported as a success");
        settle();
        dropChanges();
    }

    void dropChanges() {
        while (!held.isEmpty()) {
            held.removeFirst().abort();
        }
    }
}
