import { common } from "../ui/texts";
import { isRefusal, Refusal } from "./http";

/** A document as it was read. One that is changed member by member has no revision. */
export interface Revised<T> {
  document: T;
  revision?: string;
}

/** The revision of a document that does not exist. */
export const NONE = "none";

/** Carries the revision in the answers of S3. The admin API has it in its documents. */
export const REVISION = "x-coffer-revision";

/** The headers with which the server refuses a write unless it has the revision that the person saw. */
export type Condition = Record<string, string>;

export const expecting = (revision: string | undefined): Condition =>
  revision ? { "x-coffer-if-revision": revision } : {};

export const revisionOf = (response: Response) => response.headers.get(REVISION) ?? undefined;

/** An answer of the admin API, or an item of its list, which may be missing. */
export function revised<T extends { revision: string }>(
  found: T | undefined,
): Revised<Omit<T, "revision"> | undefined> {
  if (!found) return { document: undefined, revision: NONE };
  const { revision, ...document } = found;
  return { document, revision };
}

export const isStale = (error: unknown): error is Refusal => isRefusal(error, "PreconditionFailed");

type Write<T> = (condition: Condition) => Promise<T>;

/** Makes a change that has no form in the place of one revision. Forms use `RevisedDialog`. */
export async function replacing<T>(revision: string | undefined, write: Write<T>, refusal?: string): Promise<T> {
  try {
    return await write(expecting(revision));
  } catch (error) {
    if (!isStale(error)) throw error;
    const message = refusal ?? (revision === NONE ? common.existsAlready : common.changedMeanwhile);
    throw new Refusal(error.status, error.code, message, error.requestId);
  }
}

/** An Undo that leaves a later change alone. It takes the revision that the undone change has left. */
export const undoing =
  <T>(revision: string | undefined, write: Write<T>) =>
  () =>
    replacing(revision, write, common.notUndone);
