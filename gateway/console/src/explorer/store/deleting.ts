import { isRefusal, Refusal } from "../../api/http";
import { permissionFor, s3, s3Xml } from "../../api/s3";
import { children, text, toXml } from "../../api/xml";
import type { Job } from "../job";
import { t } from "../texts";
import { type Entry, filesOf, versionsOf } from "./listing";

export interface Target {
  key: string;
  versionId?: string;
}

type Failed = (key: string, error: unknown) => void;

const BATCH = 1000;
const UNFIT_FOR_XML = /[\p{Cc}\ufffe\uffff]/u;

function actionFor({ versionId }: Target): string {
  return versionId ? "s3:DeleteObjectVersion" : "s3:DeleteObject";
}

export function deleteOne(bucket: string, target: Target, headers?: Record<string, string>): Promise<Response> {
  const { key, versionId } = target;
  return s3({ method: "DELETE", bucket, key, query: { versionId }, headers, action: actionFor(target) });
}

/** Deletes keys or versions, and returns the deleted keys with the ids of their delete markers. */
async function deleteAll(bucket: string, targets: Target[], failed: Failed): Promise<Target[]> {
  const deleted: Target[] = [];
  for (const target of targets.filter(({ key }) => UNFIT_FOR_XML.test(key))) {
    try {
      const { headers } = await deleteOne(bucket, target);
      deleted.push({ key: target.key, versionId: headers.get("x-amz-version-id") ?? undefined });
    } catch (error) {
      if (!isRefusal(error)) throw error;
      failed(target.key, error);
    }
  }
  const rest = targets.filter(({ key }) => !UNFIT_FOR_XML.test(key));
  for (let first = rest[0]; first; first = rest[0]) {
    const action = actionFor(first);
    const objects = rest.splice(0, BATCH).map(({ key, versionId }) => ({ Key: key, VersionId: versionId }));
    const body = toXml("Delete", { Object: objects });
    const result = await s3Xml({ method: "POST", bucket, query: { delete: "" }, body, action }).catch((error) => {
      if (!isRefusal(error, "AccessDenied")) throw error;
      const permission = permissionFor(action, { bucket, key: objects[0]?.Key });
      throw new Refusal(error.status, error.code, error.message, error.requestId, permission);
    });
    for (const element of children(result, "Deleted")) {
      deleted.push({ key: text(element, "Key"), versionId: text(element, "DeleteMarkerVersionId") || undefined });
    }
    for (const element of children(result, "Error")) {
      const [key, code] = [text(element, "Key"), text(element, "Code")];
      const status = code === "AccessDenied" ? 403 : 409;
      failed(key, new Refusal(status, code, text(element, "Message"), "", permissionFor(action, { bucket, key })));
    }
  }
  return deleted;
}

/** Deletes files and folders, and adds the new delete markers to `markers`. */
export async function deleteEntries(bucket: string, entries: Entry[], job: Job, markers: Target[] = []) {
  for await (const files of filesOf(bucket, entries, job.signal)) {
    const targets = files.map(({ key }) => ({ key }));
    const deleted = await deleteAll(bucket, targets, job.failed);
    markers.push(...deleted.filter(({ versionId }) => versionId));
    job.succeeded(deleted.length);
  }
}

/** Brings back the files that these markers still hide. Any other has been replaced, restored or purged since. */
export async function undoDeletion(bucket: string, entries: Entry[], markers: Target[], job: Job) {
  const open = new Map(markers.map(({ key, versionId }) => [key, versionId]));
  await restoreEntries(bucket, entries, job, (hiding) =>
    hiding.some(({ key, versionId }) => open.get(key) === versionId && open.delete(key)),
  );
  for (const key of open.keys()) job.failed(key, new Error(t.changedMeanwhile));
}

/** Removes the delete markers that hide the newest version of each file. A file counts once all of them are gone. */
export async function restoreEntries(bucket: string, entries: Entry[], job: Job, wanted = (_: Target[]) => true) {
  let hiding: Target[] = [];
  for await (const versions of versionsOf(bucket, entries, job.signal)) {
    const markers: Target[][] = [];
    for (const version of versions) {
      if (version.key !== hiding[0]?.key) hiding = [];
      if (!version.deleted) markers.push(hiding.splice(0));
      else if (version.latest || hiding.length) hiding.push(version);
    }
    const hidden = new Set<string>();
    const removed = await deleteAll(bucket, markers.filter(wanted).flat(), (key, error) => {
      if (!hidden.has(key)) job.failed(key, error);
      hidden.add(key);
    });
    job.succeeded(new Set(removed.map(({ key }) => key).filter((key) => !hidden.has(key))).size);
  }
}

/** Deletes all versions. The delete markers go last, and stay where a version stays, so that no deleted file reappears. */
export async function purgeEntries(bucket: string, entries: Entry[], job: Job) {
  const staying = new Set<string>();
  const failed: Failed = (key, error) => {
    staying.add(key);
    job.failed(key, error);
  };
  for await (const versions of versionsOf(bucket, entries, job.signal)) {
    const stored = versions.filter((version) => !version.deleted);
    job.succeeded((await deleteAll(bucket, stored, failed)).length);
  }
  for await (const versions of versionsOf(bucket, entries, job.signal)) {
    const markers = versions.filter((version) => version.deleted && !staying.has(version.key));
    await deleteAll(bucket, markers, job.failed);
  }
}
