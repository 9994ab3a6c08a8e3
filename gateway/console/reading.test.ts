import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { parseCount, parseSize } from "./src/language/amounts.ts";
import { durationArgument, durationInWords, parseDuration } from "./src/language/durations.ts";
import { parseMoment, STYLES } from "./src/language/moments.ts";
import { keyText, parseKey, parsePlace } from "./src/language/paths.ts";

const LOCALES = ["en-US", "en-GB", "en-IN", "de-DE", "de-AT", "de-CH", "ko-KR"].map((tag) => `${tag}-u-hc-h23`);

const examples = readFileSync(new URL("../../common/utilities/src/test/resources/sizes.txt", import.meta.url), "utf8");

test("the console reads sizes as the server does", () => {
  for (const line of examples.trim().split("\n").slice(1)) {
    const [text = "", bytes] = line.split("|");
    assert.equal(parseSize(text), Number(bytes), text);
  }
});

test("a number is read as it is shown, and a fraction is refused", () => {
  for (const locale of LOCALES)
    assert.equal(parseCount((12_345_678).toLocaleString(locale), locale), 12_345_678, locale);
  assert.equal(parseCount("1 000"), 1000);
  for (const text of ["1.5", "1.500", "1,5", "-1", "1e3", "10 MB", ""])
    assert.equal(parseCount(text, "en"), Number.NaN, text);
  assert.equal(parseCount("1,500", "de"), Number.NaN);
});

test("a duration needs a unit of a fixed length", () => {
  const read = {
    "30s": 30,
    "1.5 days": 129_600,
    "1,5 h": 5400,
    "1h 30min": 5400,
    "2 Weeks": 1_209_600,
    "250 ms": 0.25,
    "6m": 360,
  };
  for (const [text, seconds] of Object.entries(read)) assert.equal(parseDuration(text, "de"), seconds, text);
  for (const text of ["", "30", "6M", "6 months", "1 year", "1.500 d", "-1 d", "1 d x", "1h 30"])
    assert.equal(parseDuration(text, "en"), Number.NaN, text);
  for (const seconds of [0, 0.25, 1, 90, 5400, 86_400, 3650 * 86_400]) {
    assert.equal(parseDuration(durationArgument(seconds), "en"), seconds);
    for (const locale of LOCALES)
      assert.equal(parseDuration(durationInWords(seconds, locale), locale), seconds, locale);
  }
});

test("a moment is read in every form in which it is shown", () => {
  // The second of these is in the repeated hour of Berlin.
  const moments = ["2027-01-09T15:04:05Z", "2026-10-25T01:30:00Z", "2027-09-30T23:59:59Z"].map(
    (text) => new Date(text),
  );
  for (const zone of ["UTC", "Europe/Berlin", "America/New_York", "Asia/Kolkata"]) {
    process.env.TZ = zone;
    for (const locale of LOCALES) {
      for (const moment of moments) {
        for (const style of Object.values(STYLES)) {
          const format = new Intl.DateTimeFormat(locale, style);
          const read = parseMoment(format.format(moment), locale);
          assert.ok(Number.isFinite(read), `${format.format(moment)} in ${locale}`);
          assert.equal(format.format(read), format.format(moment));
          if (style === STYLES.exact) assert.equal(read, +moment);
        }
      }
      const relative = new Intl.RelativeTimeFormat(locale, { numeric: "auto" });
      assert.equal(parseMoment(relative.format(-2, "hour"), locale, 0), -7_200_000);
      assert.equal(parseMoment(relative.format(2, "day"), locale, 0), 172_800_000);
    }
    for (const text of ["2027-01-09T15:04:05Z", "2027-01-09 16:04:05+01:00", " 2027-1-9 15:04:05 UTC "])
      assert.equal(parseMoment(text, "en"), Date.UTC(2027, 0, 9, 15, 4, 5), text);
    assert.equal(parseMoment("09.01.2027 15:04", "de-DE"), +new Date(2027, 0, 9, 15, 4));
    assert.equal(parseMoment("in 2 weeks", "en", 0), 14 * 86_400_000);
    assert.equal(parseMoment("2027-01-09 15:04", "en"), +new Date(2027, 0, 9, 15, 4));
    for (const text of ["", "2027", "2027-02-30", "2027-01-09 25:00", "1/2/2027", "2027-01-09 15:04 XYZ"])
      assert.equal(parseMoment(text, "en"), Number.NaN, text);
  }
});

test("a path is read with or without its leading slash and scheme", () => {
  for (const text of ["b/k ", "/b/k ", " s3://b/k ", "arn:aws:s3:::b/k "]) assert.equal(parsePlace(text), "b/k ");
  for (const text of ["k/", "/k/", "s3://b/k/"]) assert.equal(parseKey(text, "b"), "k/");
  assert.equal(parseKey("s3://bb/k", "b"), undefined);
  for (const key of ["/k", "s3://b/k", " k"]) assert.equal(parseKey(keyText(key), "b"), key);
});
