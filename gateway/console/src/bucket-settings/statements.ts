import { parsePlace } from "../language/paths";
import { t } from "./texts";

type OneOrMore<T> = T | T[];

export interface Statement {
  Sid?: string;
  Effect?: string;
  Principal?: string | Record<string, OneOrMore<string>>;
  NotPrincipal?: unknown;
  Action?: OneOrMore<string>;
  Resource?: OneOrMore<string>;
  Condition?: unknown;
}

export interface PolicyDocument {
  Version?: string;
  Statement?: OneOrMore<Statement>;
}

const all = <T>(value: OneOrMore<T> | undefined): T[] => (Array.isArray(value) ? value : value ? [value] : []);

export const statementsOf = (policy: PolicyDocument) => all(policy.Statement);

function principalsOf({ Principal = {} }: Statement): string[] {
  return typeof Principal === "string" ? [Principal] : Object.values(Principal).flat();
}

/** A warning before saving. Conditions may still narrow it, which the server judges afterwards. */
export function allowsEveryone(statement: Statement): boolean {
  return (
    statement.Effect === "Allow" && (statement.NotPrincipal !== undefined || principalsOf(statement).includes("*"))
  );
}

/** A listing acts on the bucket, and a condition limits it to folders. */
function placesOf({ Resource, Condition }: Statement): string[] {
  const tests = Condition as Record<string, Record<string, OneOrMore<string>> | undefined> | undefined;
  const folders = all(tests?.StringLike?.["s3:prefix"] ?? tests?.StringEquals?.["s3:prefix"]);
  return all(Resource)
    .map(parsePlace)
    .flatMap((place) =>
      folders.length && !place.includes("/") ? folders.map((folder) => `${place}/${folder}`) : place,
    );
}

export function summary(statement: Statement): string {
  const who = principalsOf(statement).map((name) => (name === "*" ? t.everyone : name));
  const what = all(statement.Action).join(", ") || "NotAction";
  const sentence = (statement.Effect === "Allow" ? t.allows : t.denies)(what, who.join(", ") || "NotPrincipal");
  const where = placesOf(statement).join(", ") || "NotResource";
  return `${sentence}: ${where}${statement.Condition ? ` (${t.withConditions})` : ""}`;
}

export const templates = {
  publicRead: t.publicRead,
  read: t.grantRead,
  write: t.grantWrite,
  httpsOnly: t.httpsOnly,
};

const READ = ["s3:GetObject"];
const WRITE = [...READ, "s3:PutObject", "s3:DeleteObject", "s3:AbortMultipartUpload", "s3:ListMultipartUploadParts"];

/** The statements of a template. They have no `Sid`, so that they cannot collide with existing ones. */
export function fromTemplate(template: string, bucket: string, folder: string, principal: string): Statement[] {
  const arn = `arn:aws:s3:::${bucket}`;
  const literal = folder.replace(/[*?$]/g, (special) => `\${${special}}`);
  const prefix = literal && !literal.endsWith("/") ? `${literal}/` : literal;
  const objects = `${arn}/${prefix}*`;
  if (template === "publicRead") return [{ Effect: "Allow", Principal: "*", Action: READ, Resource: objects }];
  if (template === "httpsOnly") {
    const Condition = { Bool: { "aws:SecureTransport": "false" } };
    return [{ Effect: "Deny", Principal: "*", Action: "s3:*", Resource: [arn, `${arn}/*`], Condition }];
  }
  const allow = { Effect: "Allow", Principal: { AWS: principal } };
  const Condition = prefix ? { StringLike: { "s3:prefix": `${prefix}*` } } : undefined;
  return [
    { ...allow, Action: "s3:ListBucket", Resource: arn, Condition },
    { ...allow, Action: template === "write" ? WRITE : READ, Resource: objects },
  ];
}
