import { locale } from "../language/catalogue";
import { exactTime, timeWithSeconds } from "../language/format";
import { parseMoment } from "../language/moments";
import { t } from "./texts";

const whole = (pattern: string) => new RegExp(`^${pattern}$`, "s");
const spaced = (text: string) => text.replace(/\s+/g, " ");

/** Returns the name in a text that has the form of a label. */
function nameIn(text: string, label: (name: string) => string): string | undefined {
  const [before = "", after = ""] = label("\0").split("\0");
  const fits = text.startsWith(before) && text.endsWith(after);
  return (fits && text.slice(before.length, text.length - after.length)) || undefined;
}

function timeIn(text: string): string | undefined {
  const moment = parseMoment(text, locale);
  const shown = !Number.isNaN(moment) && [timeWithSeconds, exactTime].some((as) => spaced(as(moment)) === spaced(text));
  return shown ? new Date(moment).toISOString().replace(".000", "") : undefined;
}

/** Turns a sender, an operation or a time, as the lists show it, into the text that the server has. */
export function soughtValue(typed: string): string {
  const text = typed.trim();
  if (text === t.anonymous) return "anonymous";
  if (text === t.unidentified) return "None";
  return nameIn(text, t.claims) ?? nameIn(text, t.dryRun) ?? timeIn(text) ?? text;
}

const FILE = whole(`${t.file} (.+?)(?: ${t.andMore(0).replace("+", "\\+").replace("0", "\\d+")})?`);
const THING = `(${Object.values(t.kinds).join("|")})(?: (.+?))?`;
const THINGS = [whole(t.ofAccount(THING, "\\S+")), whole(THING)];
const SHORT_ID = /(?<= \()[0-9a-f]{8}(?=\)$)/;

/** Turns a target, as `targetOf` and `useHardwareNames` word it, into its last name. Without a name, it gives the kind's part of the path. */
export function soughtTarget(typed: string): string {
  const text = typed.trim();
  const file = FILE.exec(text)?.[1];
  if (file) return file;
  const things = text.split(", ").map((part) => THINGS.map((form) => form.exec(part)).find(Boolean));
  if (!things.every(Boolean)) return text;
  const name = things.findLast((thing) => thing?.[2])?.[2];
  if (name) return SHORT_ID.exec(name)?.[0] ?? name;
  return Object.entries(t.kinds).find(([, label]) => label === things[0]?.[1])?.[0] ?? text;
}

export const soughtInLog = (typed: string) => soughtTarget(soughtValue(typed));
