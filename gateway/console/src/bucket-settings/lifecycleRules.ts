import { bytes } from "../language/format";
import { type Tag, tagText } from "./Tags";
import { t } from "./texts";

/** The conditions of a rule, all of which an object must meet. */
export interface Scope {
  Prefix?: string;
  Tags?: Tag[];
  ObjectSizeGreaterThan?: number;
  ObjectSizeLessThan?: number;
}

export interface Expiration {
  Days?: number;
  Date?: string;
  ExpiredObjectDeleteMarker?: boolean;
  ExpiredObjectAllVersions?: boolean;
}

export interface Transition {
  StorageClass?: string;
  Days?: number;
  Date?: string;
  NoncurrentDays?: number;
}

export interface Rule {
  ID?: string;
  Status?: string;
  /** Rules of S3's first format have this in place of a filter. One document cannot mix the formats. */
  Prefix?: string;
  Filter?: Omit<Scope, "Tags"> & { Tag?: Tag; And?: Scope };
  Transitions?: Transition[];
  NoncurrentVersionTransitions?: Transition[];
  Expiration?: Expiration;
  NoncurrentVersionExpiration?: { NoncurrentDays?: number; NewerNoncurrentVersions?: number };
  AbortIncompleteMultipartUpload?: { DaysAfterInitiation?: number };
}

export function scopeOf({ Prefix, Filter }: Rule): Scope {
  if (!Filter) return { Prefix };
  const { And, Tag, ...single } = Filter;
  return And ?? { ...single, Tags: Tag && [Tag] };
}

/** S3 demands `And` around several conditions, and refuses it around one. */
export function withScope(rule: Rule, { Tags = [], ...others }: Scope): Rule {
  if (!rule.Filter) return { ...rule, Prefix: others.Prefix ?? "" };
  const conditions = Tags.length + Object.values(others).filter((value) => value !== undefined).length;
  const And = { ...others, Tags: Tags.length > 0 ? Tags : undefined };
  return { ...rule, Filter: conditions > 1 ? { And } : { ...others, Tag: Tags[0] } };
}

export function freshRule(others: Rule[]): Rule {
  let number = others.length + 1;
  while (others.some(({ ID }) => ID === `rule-${number}`)) number++;
  const scope = others[0] && !others[0].Filter ? { Prefix: "" } : { Filter: {} };
  return { ID: `rule-${number}`, Status: "Enabled", ...scope };
}

export function deletes({ Status, Expiration, NoncurrentVersionExpiration }: Rule): boolean {
  return Status === "Enabled" && Boolean(Expiration?.Days || Expiration?.Date || NoncurrentVersionExpiration);
}

export function summary(rule: Rule): string {
  const { Prefix, Tags = [], ObjectSizeGreaterThan: above, ObjectSizeLessThan: below } = scopeOf(rule);
  const { Days, Date: day, ExpiredObjectDeleteMarker, ExpiredObjectAllVersions } = rule.Expiration ?? {};
  const { NoncurrentDays, NewerNoncurrentVersions } = rule.NoncurrentVersionExpiration ?? {};
  const abort = rule.AbortIncompleteMultipartUpload?.DaysAfterInitiation;
  const joined = (...parts: (string | number | boolean | undefined)[]) => parts.filter(Boolean).join(", ");
  const scope = joined(Prefix, ...Tags.map(tagText), above && `> ${bytes(above)}`, below && `< ${bytes(below)}`);
  const when = (move: Transition) => move.Date?.slice(0, 10) ?? t.days(move.Days ?? move.NoncurrentDays ?? 0);
  const actions = joined(
    ...(rule.Transitions ?? []).map((move) => t.moveTo(move.StorageClass ?? "?", when(move))),
    ...(rule.NoncurrentVersionTransitions ?? []).map((move) =>
      t.moveNoncurrentTo(move.StorageClass ?? "?", when(move)),
    ),
    Days && t.expireAfter(t.days(Days)),
    day && t.expireOn(day.slice(0, 10)),
    ExpiredObjectAllVersions && t.withAllVersions,
    ExpiredObjectDeleteMarker && t.removeMarkers,
    NoncurrentDays && t.noncurrentAfter(t.days(NoncurrentDays)),
    NewerNoncurrentVersions && t.keepNewer(NewerNoncurrentVersions),
    abort && t.abortAfter(t.days(abort)),
  );
  return `${scope || t.allObjects}: ${actions || t.noAction}${rule.Status === "Enabled" ? "" : ` (${t.paused})`}`;
}
