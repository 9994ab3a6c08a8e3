/** The files that were chosen together. */
export interface Batch {
  bucket: string;
  /** The person who uploads them. */
  holder: string;
  /** The treatment of keys that are taken. */
  existing: "ask" | "replace" | "skip";
  /** The bucket was found to have no quota of bytes. */
  unlimited?: boolean;
}

/** An unfinished multipart upload. */
export interface Multipart {
  id: string;
  size: number;
  began: number;
  /** By their numbers. The ETag of an encrypted part is not its MD5. */
  parts: Record<number, { md5: string; etag: string }>;
}

export type Status = "waiting" | "running" | "exists" | "failed" | "done" | "skipped" | "cancelled";

/** One file and its progress. */
export interface Upload {
  readonly id: number;
  readonly batch: Batch;
  readonly key: string;
  readonly file: File;
  readonly size: number;
  /** The browser could not open it, so `file` is empty and must not be sent. */
  readonly unopened?: boolean;
  readonly fromFolderDialog?: boolean;
  status: Status;
  sent: number;
  /** The number of its requests that wait to be repeated. */
  delayed: number;
  error?: unknown;
  /** `verified` has the numbers of the stored parts that are known to match this file. */
  progress?: { multipart: Multipart; verified: Set<number> };
}

export function isFinished({ status }: Upload): boolean {
  return status === "done" || status === "skipped" || status === "cancelled";
}
