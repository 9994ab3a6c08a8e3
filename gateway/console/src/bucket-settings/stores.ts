import { admin, answer } from "../api/admin";
import { isRefusal } from "../api/http";
import { type Condition, NONE, type Revised, revisionOf } from "../api/revisions";
import { rootOf, s3 } from "../api/s3";
import { shell } from "../ui/Command";
import { asXml, fromXml } from "./documents";

/** The place where one setting of a bucket is kept, as a JSON document. */
export interface Store<T> {
  name: string;
  /** The IAM actions are `s3:Get…` and `s3:Put…`. A profile setting has none of its own. */
  action?: string;
  read(bucket: string): Promise<Revised<T>>;
  /** Returns the new revision. */
  write(bucket: string, document: T, before: T, condition: Condition): Promise<string | undefined>;
  command(bucket: string, document: T, before: T): string;
  /** Whether writing the earlier document undoes a change. */
  reversible: boolean;
  /** Whether it configures work that runs with its writer's rights. Writing it unchanged then takes that work over. */
  hasAuthor?: boolean;
}

interface Subresource {
  name: string;
  /** The root element; a policy is JSON and has none. */
  root?: string;
  /** The IAM actions are `s3:Get…` and `s3:Put…`. */
  action: string;
  /** The command of `aws s3api` that writes it, and the option that takes the document. */
  put: [command: string, option: string];
  /** The command that removes it, and the action if that has its own. The empty document means removal. */
  remove?: [command: string, action?: string];
  /** The error code of a bucket without it. */
  missing?: string;
  reversible?: boolean;
  hasAuthor?: boolean;
  /** A header that belongs to the document, with its default. `aws s3api` takes it as an option. */
  header?: [name: string, standard: string];
}

/** The member of a document that stands for its subresource's header. */
const memberFor = (header: string) => header.replace("x-amz", "").replace(/-(.)/g, (_, first) => first.toUpperCase());

export function isEmpty(document: object): boolean {
  return Object.values(document).every((value) => value === undefined || (Array.isArray(value) && value.length === 0));
}

/** A setting that is a subresource of S3. */
export function inS3<T extends object>(subresource: Subresource): Store<T> {
  const { name, root, action, put, remove, missing = "", header, reversible = true, hasAuthor = false } = subresource;
  const query = { [name]: "" };
  const split = (document: T) => {
    const { [memberFor(header?.[0] ?? "")]: value, ...body } = document as Record<string, unknown>;
    return { body, headers: header && value ? { [header[0]]: String(value) } : {} };
  };
  return {
    name,
    action,
    reversible,
    hasAuthor,
    async read(bucket) {
      try {
        const call = { method: "GET", bucket, query, action: `s3:Get${action}` } as const;
        const response = await s3(call);
        const document = root ? fromXml(await rootOf(response, call)) : await response.json();
        const value = header && response.headers.get(header[0]);
        const whole = value && value !== header[1] ? { ...document, [memberFor(header[0])]: value } : document;
        return { document: whole, revision: revisionOf(response) };
      } catch (error) {
        if (missing && isRefusal(error, missing)) return { document: {} as T, revision: NONE };
        throw error;
      }
    },
    async write(bucket, document, _, condition) {
      const { body, headers } = split(document);
      const call = { bucket, query, action: `s3:Put${action}` };
      if (remove && isEmpty(body)) {
        await s3({ ...call, method: "DELETE", action: remove[1] ?? call.action, headers: condition });
        return NONE;
      }
      const text = root ? asXml(root, body) : JSON.stringify(body);
      return revisionOf(await s3({ ...call, method: "PUT", headers: { ...headers, ...condition }, body: text }));
    },
    command(bucket, document) {
      const { body, headers } = split(document);
      if (remove && isEmpty(body)) return shell("aws s3api", remove[0], "--bucket", bucket);
      const options = Object.entries(headers).map(([header, value]) => [header.replace("x-amz", "-"), value]);
      return shell("aws s3api", put[0], "--bucket", bucket, options, put[1], JSON.stringify(body));
    },
  };
}

export type Switches = Record<string, string>;

export function readProfile(bucket: string) {
  return answer(admin.GET("/v1/buckets/{bucket}/profile", { params: { path: { bucket } } }));
}

/** Profile settings of the bucket. Only changed ones are written, so that the others keep following the account. */
export function inProfile(...names: string[]): Store<Switches> {
  const changes = (document: Switches, before: Switches) =>
    Object.entries(document).filter(([name, value]) => value && value !== before[name]);
  const cleared = (document: Switches, before: Switches) => names.filter((name) => before[name] && !document[name]);
  return {
    name: names.join(),
    reversible: false,
    async read(bucket) {
      const { effective } = await readProfile(bucket);
      const values = names.map((name) => [name, effective.find((each) => each.name === name)?.value ?? ""]);
      return { document: Object.fromEntries(values) };
    },
    async write(bucket, document, before) {
      await admin.PATCH("/v1/buckets/{bucket}/profile", {
        params: { path: { bucket } },
        body: { switches: Object.fromEntries(changes(document, before)), unset: cleared(document, before).join() },
      });
      return undefined;
    },
    command(bucket, document, before) {
      const set = changes(document, before).map((change) => change.join("="));
      const unset = cleared(document, before);
      const lines = [
        set.length > 0 && shell("coffer admin profile set --bucket", bucket, set),
        unset.length > 0 && shell("coffer admin profile unset --bucket", bucket, unset),
      ];
      return lines.filter(Boolean).join("\n") || shell("coffer admin profile show --bucket", bucket);
    },
  };
}
