import { useQuery } from "@tanstack/react-query";
import { isRefusal, Refusal } from "../../api/http";
import { REVISION, type Revised, revisionOf } from "../../api/revisions";
import { rootOf, s3, s3Xml } from "../../api/s3";
import { child, children, text } from "../../api/xml";
import { t } from "../texts";

export interface Place {
  bucket: string;
  key: string;
  versionId?: string;
}

export type Pair = [name: string, value: string];

/** The facts that HeadObject gives about a version. */
export interface Head {
  size: number;
  type: string;
  etag: string;
  modified: number;
  versionId: string | undefined;
  /** The content headers and the user's metadata, as a write would send them. */
  attributes: Record<string, string>;
  headers: Headers;
  /** That of the attributes and the bytes. */
  revision: string | undefined;
}

export const METADATA = "x-amz-meta-";
const CONTENT_HEADERS = ["content-type", "content-disposition", "content-encoding", "content-language", "expires"];

export function picked(headers: Headers, wanted: (name: string) => boolean): Record<string, string> {
  return Object.fromEntries([...headers].filter(([name]) => wanted(name)));
}

/** A response to HEAD has no error document, so this supplies the sentences. */
export async function head({ bucket, key, versionId }: Place): Promise<Head> {
  const action = versionId ? "s3:GetObjectVersion" : "s3:GetObject";
  const call = { method: "HEAD", bucket, key, query: { versionId }, headers: { [REVISION]: "true" }, action } as const;
  const response = await s3(call).catch((error) => {
    if (!isRefusal(error)) throw error;
    const known: Record<number, Pair> = {
      400: ["InvalidRequest", t.needsCustomerKey],
      403: ["AccessDenied", t.mayNotRead],
      404: ["NoSuchKey", t.noSuchFile],
    };
    const words = known[error.status];
    throw words ? new Refusal(error.status, ...words, error.requestId, error.permission) : error;
  });
  const { headers } = response;
  const attributes = picked(headers, (name) => CONTENT_HEADERS.includes(name) || name.startsWith(METADATA));
  const caching = headers.get("x-coffer-stored-cache-control");
  return {
    size: Number(headers.get("content-length")),
    type: headers.get("content-type") ?? "",
    etag: headers.get("etag") ?? "",
    modified: Date.parse(headers.get("last-modified") ?? ""),
    versionId: headers.get("x-amz-version-id") ?? undefined,
    attributes: caching ? { ...attributes, "cache-control": caching } : attributes,
    headers,
    revision: revisionOf(response),
  };
}

/** The current version of a file; null if there is none. */
export function useHead(place: Place) {
  const queryFn = () => head(place).catch((error) => (isRefusal(error, "NoSuchKey") ? null : Promise.reject(error)));
  return useQuery({ queryKey: ["objects", place.bucket, "head", place.key], queryFn, gcTime: 0 });
}

export async function tagsOf({ bucket, key, versionId }: Place): Promise<Revised<Pair[]>> {
  const action = versionId ? "s3:GetObjectVersionTagging" : "s3:GetObjectTagging";
  const call = { method: "GET", bucket, key, query: { tagging: "", versionId }, action } as const;
  const response = await s3(call);
  const tags = children(child(await rootOf(response, call), "TagSet"), "Tag");
  return { document: tags.map((tag) => [text(tag, "Key"), text(tag, "Value")]), revision: revisionOf(response) };
}

/** A field of a bucket's setting; undefined if the setting is absent or the person may not read it. */
async function setting(bucket: string, name: string, action: string, field: string): Promise<string | undefined> {
  try {
    return text(await s3Xml({ method: "GET", bucket, query: { [name]: "" }, action }), field);
  } catch (error) {
    if (isRefusal(error) && error.status < 500) return undefined;
    throw error;
  }
}

/** "Enabled", "Suspended", empty for a bucket that never had versions, or undefined if that is unknown. */
export function versioningOf(bucket: string): Promise<string | undefined> {
  return setting(bucket, "versioning", "s3:GetBucketVersioning", "Status");
}

export function useMayHaveVersions(bucket: string): boolean {
  const queryFn = async () => (await versioningOf(bucket)) !== "";
  return useQuery({ queryKey: ["explorer", bucket, "versioning"], queryFn, staleTime: 10_000 }).data ?? false;
}

export function useHasObjectLock(bucket: string): boolean {
  const queryFn = async () =>
    (await setting(bucket, "object-lock", "s3:GetBucketObjectLockConfiguration", "ObjectLockEnabled")) === "Enabled";
  return useQuery({ queryKey: ["explorer", bucket, "lock"], queryFn, staleTime: 60_000 }).data ?? false;
}
