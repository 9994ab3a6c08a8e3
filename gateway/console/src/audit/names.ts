import type { Schema } from "../api/admin";
import { t } from "./texts";

/** A short name such as `ann@lab`, in place of the ARN. The server's `SearchText` finds records by the same name. */
export function senderOf({ account, principal, claimed }: { account: string; principal: string; claimed?: string }) {
  if (!account) return principal || (claimed ? t.claims(claimed) : t.anonymous);
  const name = /:(?:user\/(?:.*\/)?|assumed-role\/|federated-user\/)(.+)$/.exec(principal)?.[1];
  return name ? `${name}@${account}` : account;
}

type AuditRecord = Schema["AuditRecord"];

/** Earlier releases wrote "None" for a request that they had not identified. */
export function operationOf({ operation, details }: AuditRecord): string {
  if (operation === "None") return t.unidentified;
  return details.dryRun === "true" ? t.dryRun(operation) : operation;
}

const KINDS = new Map(Object.entries(t.kinds));

/** The things that an admin path names. A creation has the name in its details. */
function thingsIn({ target, details, account }: AuditRecord): string {
  if (details.alias) return `${t.kinds.kms} ${details.alias.replace(/^alias\//, "")}`;
  const path = target
    .replace(/^\/v1\/kms\/\w+/, "/v1/kms")
    .split("/")
    .slice(2);
  const things: string[] = [];
  const owner = path[0] === "accounts" && KINDS.has(path[2] ?? "") ? path.splice(0, 2)[1] : undefined;
  while (path.length > 0) {
    const kind = KINDS.get(
      path
        .shift()
        ?.replace(/^inline-/, "")
        .replace(/^members$/, "users") ?? "",
    );
    const name = kind && (path.shift() ?? details.name ?? details.accessKey ?? "");
    if (kind) things.push(`${kind} ${name === "-" ? account : name}`.trim());
  }
  if (owner) things[0] = t.ofAccount(things[0] ?? "", owner === "-" ? account : owner);
  return things.join(", ") || (details.bucket ? `${t.kinds.buckets} ${details.bucket}` : "");
}

/** A target as people name it. For a deletion of several files, this is the file that matches the search. */
export function targetOf(record: AuditRecord, sought: string): string {
  const { api, target, details, account } = record;
  if (api === "admin" && target.startsWith("/v1/")) return thingsIn(record);
  const [, type, name] = /^arn:aws:iam::\w+:(user|group|role|policy)\/(?:.*\/)?(.+)$/.exec(target) ?? [];
  if (type && api === "iam") return t.ofAccount(`${KINDS.get(`${type.replace(/y$/, "ie")}s`)} ${name}`, account);
  if (!["s3", "sftp", "delivery", "website"].includes(api) || !target.startsWith("/")) return target;
  const paths = details.keys?.split("\n").map((key) => `${target}/${key}`) ?? [target];
  const shown = (paths.find((path) => path.toLowerCase().includes(sought.toLowerCase())) ?? paths[0] ?? "").slice(1);
  const more = paths.length > 1 ? ` ${t.andMore(paths.length - 1)}` : "";
  return shown && `${/\/./.test(shown) ? t.file : t.kinds.buckets} ${shown}${more}`;
}
