import { isRefusal } from "../../api/http";
import type { Condition } from "../../api/revisions";
import { s3, s3Xml } from "../../api/s3";
import { text, toXml } from "../../api/xml";
import type { Job } from "../job";
import { t } from "../texts";
import { deleteOne } from "./deleting";
import { type Entry, filesOf, isFolderMarker } from "./listing";
import { type Head, head, type Place, picked, tagsOf } from "./objects";

/** The limit of CopyObject, unless the copy can share the bytes of its source. */
export const MAX_SINGLE_COPY = 5 * 2 ** 30;
const PART_SIZE = 2 ** 30;
const MAX_PARTS = 10_000;
const PARALLEL = 4;
const WRITE = "s3:PutObject";

interface Options {
  overwrite: boolean;
  /** Replace the content headers and the metadata of the source. */
  attributes?: Record<string, string>;
  /** The ETag that the target must still have when the copy replaces it. The copy then keeps the target's owner, ACL, tags and encryption. */
  replaces?: string;
  /** The revision that the replaced target must still have. */
  condition?: Condition;
  job?: Job;
}

function targetCondition({ overwrite, replaces, condition }: Options): Record<string, string> {
  if (replaces) return { "If-Match": replaces, "x-coffer-keep": "protection", ...condition };
  return overwrite ? {} : { "If-None-Match": "*" };
}

function copySource({ bucket, key, versionId }: Place): string {
  const version = versionId ? `?versionId=${versionId}` : "";
  return `${encodeURIComponent(bucket)}/${encodeURIComponent(key)}${version}`;
}

/** The properties that a copy has only if its request names them. In another bucket, that bucket's encryption applies. */
export function keptHeaders({ headers }: Head, sameBucket: boolean): Record<string, string> {
  return picked(
    headers,
    (name) =>
      ["x-amz-storage-class", "x-amz-website-redirect-location"].includes(name) ||
      (sameBucket && /^x-amz-server-side-encryption(-aws-kms-key-id|-context)?$/.test(name)),
  );
}

/** Copies on the server. It fails if the source is no longer the one that `source` describes. */
export async function copyFile(from: Place, source: Head, to: Place, options: Options) {
  const origin = { "x-amz-copy-source": copySource(from), "x-amz-copy-source-if-match": source.etag };
  const kept = keptHeaders(source, from.bucket === to.bucket);
  const replaced = options.attributes && { ...options.attributes, "x-amz-metadata-directive": "REPLACE" };
  const headers = { ...origin, ...kept, ...replaced, ...targetCondition(options) };
  try {
    await s3Xml({ method: "PUT", ...to, headers, action: WRITE });
  } catch (error) {
    if (source.size <= MAX_SINGLE_COPY || !isRefusal(error, "InvalidRequest", "EntityTooLarge")) throw error;
    const tags = source.headers.has("x-amz-tagging-count") && !options.replaces ? (await tagsOf(from)).document : [];
    const tagging = tags.map((tag) => tag.map(encodeURIComponent).join("=")).join("&");
    const protection = options.replaces ? targetCondition(options) : {};
    const properties = { ...kept, ...(options.attributes ?? source.attributes), ...protection };
    await copyInParts(
      origin,
      source.size,
      to,
      tagging ? { ...properties, "x-amz-tagging": tagging } : properties,
      options,
    );
  }
}

function explainConflict(error: unknown): never {
  throw isRefusal(error, "PreconditionFailed") ? new Error(t.changedMeanwhile) : error;
}

/** Copies a file onto itself. */
export function replaceAttributes(place: Place, file: Head, attributes: Record<string, string>, condition: Condition) {
  return copyFile(place, file, place, { overwrite: true, replaces: file.etag, attributes, condition });
}

async function copyInParts(
  origin: Record<string, string>,
  size: number,
  to: Place,
  properties: Record<string, string>,
  options: Options,
) {
  const call = { ...to, action: WRITE };
  const begun = await s3Xml({ ...call, method: "POST", query: { uploads: "" }, headers: properties });
  const uploadId = text(begun, "UploadId");
  const partSize = Math.max(PART_SIZE, Math.ceil(size / MAX_PARTS));
  try {
    const parts: { PartNumber: number; ETag: string }[] = [];
    for (let start = 0; start < size; start += partSize) {
      options.job?.signal.throwIfAborted();
      options.job?.working(to.key, start / size);
      const number = parts.length + 1;
      const headers = {
        ...origin,
        "x-amz-copy-source-range": `bytes=${start}-${Math.min(start + partSize, size) - 1}`,
      };
      const part = await s3Xml({ ...call, method: "PUT", query: { uploadId, partNumber: String(number) }, headers });
      parts.push({ PartNumber: number, ETag: text(part, "ETag") });
    }
    const body = toXml("CompleteMultipartUpload", { Part: parts });
    await s3Xml({ ...call, method: "POST", query: { uploadId }, headers: targetCondition(options), body });
  } catch (error) {
    await Promise.allSettled([s3({ ...call, method: "DELETE", query: { uploadId } })]);
    throw error;
  }
}

/** Returns false where RenameObject is not offered, or cannot reach the new key. */
async function rename(from: Place, to: Place, options: Options): Promise<boolean> {
  const headers = { "x-amz-rename-source": encodeURIComponent(from.key), ...targetCondition(options) };
  try {
    await s3({ method: "PUT", ...to, query: { renameObject: "" }, headers, action: WRITE });
    return true;
  } catch (error) {
    if (isRefusal(error, "NotImplemented")) return false;
    throw error;
  }
}

/** Moving or copying entries. Each key has the prefix `from` replaced with `to`. */
export interface Transfer {
  move: boolean;
  overwrite: boolean;
  bucket: string;
  entries: Entry[];
  from: string;
  toBucket: string;
  to: string;
}

export function newKey({ from, to }: Transfer, key: string): string {
  return to + key.slice(from.length);
}

/** Whether a new key would replace a source, or lie in a folder that is being read. Some profiles ignore the case of a bucket's name. */
export function hitsSource({ bucket, toBucket, entries }: Transfer, key: string): boolean {
  return (
    bucket.toLowerCase() === toBucket.toLowerCase() &&
    entries.some((entry) => (entry.folder ? key.startsWith(entry.key) : key === entry.key))
  );
}

/** Moves or copies one file. The source is deleted only after its copy is complete, and only if it is unchanged. */
export async function transferFile(transfer: Transfer, file: Entry, job?: Job) {
  const from = { bucket: transfer.bucket, key: file.key };
  const to = { bucket: transfer.toBucket, key: newKey(transfer, file.key) };
  const options = { overwrite: transfer.overwrite, job };
  if (hitsSource(transfer, to.key)) throw new Error(t.intoItself);
  const removeSource = ({ etag, modified }: Head) =>
    transfer.move &&
    deleteOne(from.bucket, from, {
      "If-Match": etag,
      "x-amz-if-match-last-modified-time": new Date(modified).toUTCString(),
    }).catch(explainConflict);
  // The top of a bucket needs no marker, and a folder that exists needs no second one.
  if (to.key === "" && isFolderMarker(file)) return void (await removeSource(await head(from)));
  let source: Head;
  try {
    if (transfer.move && from.bucket === to.bucket && (await rename(from, to, options))) return;
    source = await head(from);
    await copyFile(from, source, to, options);
  } catch (error) {
    if (transfer.overwrite || !isRefusal(error, "PreconditionFailed") || !(await exists(to))) throw error;
    if (!isFolderMarker(file)) throw new Error(t.targetExists);
    source = await head(from);
    if (source.size > 0) throw new Error(t.targetExists);
  }
  await removeSource(source);
}

function exists(place: Place): Promise<boolean> {
  return head(place).then(
    () => true,
    (error) => !isRefusal(error, "NoSuchKey"),
  );
}

export async function transferEntries(transfer: Transfer, job: Job) {
  for await (const files of filesOf(transfer.bucket, transfer.entries, job.signal)) {
    const worker = async () => {
      for (let file = files.shift(); file && !job.signal.aborted; file = files.shift()) {
        try {
          await transferFile(transfer, file, job);
          job.succeeded(1);
        } catch (error) {
          if (error !== job.signal.reason) job.failed(file.key, error);
        }
      }
    };
    await Promise.all(Array.from({ length: PARALLEL }, worker));
    job.signal.throwIfAborted();
  }
}
