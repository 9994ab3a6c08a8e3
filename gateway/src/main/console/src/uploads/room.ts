import { admin } from "../api/admin";
import { isRefusal, Refusal } from "../api/http";
import { bytes } from "../language/format";
import { t } from "./texts";
import type { Upload } from "./upload";

/** The uploads that were promised room, which the store does not count until they have sent their bytes. */
const admitted = new Set<Upload>();

/** Throws if the quotas leave too little room. If the room is unknown, the store decides on the way. */
export async function requireRoom(upload: Upload, mayFreeRoom?: () => Promise<boolean>) {
  const { batch, size } = upload;
  if (batch.unlimited) return;
  const query = { prefix: batch.bucket, limit: 1, usage: true };
  const listed = await admin.GET("/v1/own-buckets", { params: { query } }).catch(() => undefined);
  let room = listed?.data?.items.find(({ name }) => name === batch.bucket)?.roomBytes ?? Number.POSITIVE_INFINITY;
  batch.unlimited = listed && !Number.isFinite(room);
  for (const other of admitted) {
    if (other === upload || other.status !== "running") admitted.delete(other);
    else if (other.batch.bucket === batch.bucket) room -= other.size - other.sent;
  }
  if (size > room && !(await mayFreeRoom?.()))
    throw new Error(`${t.doesNotFit(bytes(size), bytes(Math.max(0, room)))} ${t.makeRoom}`);
  if (!mayFreeRoom) admitted.add(upload);
}

export function inPlainWords(error: unknown): unknown {
  if (!isRefusal(error, "QuotaExceeded", "InsufficientStorage")) return error;
  const limit = error.message.includes("quota of bytes") ? t.quotaOfBytes : t.quotaOfFiles;
  const words = error.code === "QuotaExceeded" ? `${limit} ${t.makeRoom}` : t.disksFull;
  return new Refusal(error.status, error.code, words, error.requestId);
}
