import { queries } from "../api/queries";
import { s3Xml } from "../api/s3";
import { text } from "../api/xml";
import { showFailure } from "../ui/notices";
import type { Choice } from "./chosen";
import { sleep } from "./request";
import { t } from "./texts";
import { discard, PARALLEL, transfer } from "./transfer";
import { forgetExpired } from "./unfinished";
import { type Batch, isFinished, type Status, type Upload } from "./upload";

/** So many failures in a row probably have one cause, which would hit all other files too. */
const FAILURES_BEFORE_PAUSE = 25;
const REFRESH_MILLIS = 1500;
const BUSY_MILLIS = 15;

/** The uploads of this page. The tray reads them several times a second, which is cheaper than reacting to each change. */
export const queue = {
  uploads: [] as Upload[],
  paused: false,
  /** The batches whose files are still being found. */
  reading: new Set<Batch>(),
};

const running = new Map<Upload, AbortController>();
/** No upload before this index is waiting. */
let cursor = 0;
let lastId = 0;
let failuresInRow = 0;

/** An upload that loses nothing if it replaces an object needs no question. */
async function keepsVersions(bucket: string): Promise<boolean> {
  const asked = s3Xml({ method: "GET", action: "s3:GetBucketVersioning", bucket, query: { versioning: "" } });
  return text(await asked.catch(() => undefined), "Status") === "Enabled";
}

/** Unlike a timer, a message is not delayed in a hidden tab. */
function nextTask() {
  const { port1, port2 } = new MessageChannel();
  port2.postMessage(null);
  return new Promise((resolve) => {
    port1.onmessage = resolve;
  });
}

export async function enqueue(holder: string, bucket: string, prefix: string, chosen: Choice) {
  forgetExpired();
  if (queue.reading.size === 0 && queue.uploads.every(isFinished)) clear();
  const batch: Batch = { bucket, holder, existing: "ask" };
  queue.reading.add(batch);
  if (await keepsVersions(bucket)) batch.existing = "replace";
  let rested = performance.now();
  for await (const { path, file, error, fromFolderDialog } of chosen) {
    if (!queue.reading.has(batch)) return;
    const upload = {
      id: ++lastId,
      batch,
      key: prefix + path,
      file,
      size: file.size,
      sent: 0,
      delayed: 0,
      fromFolderDialog,
    };
    if (error) queue.uploads.push({ ...upload, status: "failed", error: new Error(t.unreadable), unopened: true });
    else queue.uploads.push({ ...upload, status: "waiting" });
    startWaiting();
    // The browser blocks the page while it asks the disk for a file's size.
    if (performance.now() - rested > BUSY_MILLIS) {
      await nextTask();
      rested = performance.now();
    }
  }
  queue.reading.delete(batch);
  void refreshLeftovers();
}

function startWaiting() {
  for (; !queue.paused && running.size < PARALLEL; cursor++) {
    const upload = queue.uploads[cursor];
    if (!upload) return;
    if (upload.status !== "waiting") continue;
    // If two files have the same key, the later one must end last.
    if ([...running.keys()].some(({ key, batch }) => key === upload.key && batch.bucket === upload.batch.bucket))
      return;
    void run(upload);
  }
}

async function run(upload: Upload) {
  const controller = new AbortController();
  running.set(upload, controller);
  upload.status = "running";
  const outcome = await transfer(upload, controller.signal).catch((error: unknown): Status => {
    upload.error = error;
    return controller.signal.aborted ? "waiting" : "failed";
  });
  running.delete(upload);
  settle(upload, outcome !== "done" && isFinished(upload) ? "cancelled" : outcome);
  if (outcome === "done") {
    failuresInRow = 0;
    void refresh(upload.batch.bucket);
  } else if (outcome === "failed" && ++failuresInRow === FAILURES_BEFORE_PAUSE) {
    pause();
  }
  startWaiting();
}

const refreshLeftovers = () => queries.invalidateQueries({ queryKey: ["leftovers"] });

const IF_EXISTING = { ask: "exists", replace: "waiting", skip: "skipped" } as const;

function settle(upload: Upload, status: Status) {
  upload.status = status === "exists" ? IF_EXISTING[upload.batch.existing] : status;
  if (upload.status === "waiting") cursor = 0;
  if (running.has(upload)) running.get(upload)?.abort();
  else if (upload.progress && isFinished(upload)) discard(upload).catch(showFailure).then(refreshLeftovers);
}

/** The buckets that are being refreshed, with whether a file has arrived since. */
const refreshing = new Map<string, boolean>();

async function refresh(bucket: string) {
  const underWay = refreshing.has(bucket);
  refreshing.set(bucket, true);
  if (underWay) return;
  while (refreshing.get(bucket)) {
    refreshing.set(bucket, false);
    void queries.invalidateQueries({ queryKey: ["get", "/v1/own-buckets"] });
    await queries.invalidateQueries({ queryKey: ["objects", bucket] });
    await sleep(REFRESH_MILLIS);
  }
  refreshing.delete(bucket);
}

export function pause() {
  queue.paused = true;
  for (const controller of running.values()) controller.abort();
}

export function resume() {
  queue.paused = false;
  failuresInRow = 0;
  startWaiting();
}

export function retry(uploads: Upload[]) {
  for (const upload of uploads.filter(mayRetry)) settle(upload, "waiting");
  resume();
}

export const mayRetry = (upload: Upload) => upload.status === "failed" && !upload.unopened;

/** Answers for the files whose keys are taken, and for the rest of their batches. */
export function decide(existing: "replace" | "skip") {
  for (const upload of queue.uploads.filter(({ status }) => status === "exists")) {
    upload.batch.existing = existing;
    settle(upload, "exists");
  }
  startWaiting();
}

export function cancel(upload: Upload) {
  if (!isFinished(upload)) settle(upload, "cancelled");
}

export function cancelAll() {
  queue.reading.clear();
  queue.uploads.forEach(cancel);
}

export function clear() {
  cancelAll();
  queue.uploads = [];
  void refreshLeftovers();
  cursor = 0;
  resume();
}

addEventListener("beforeunload", (event) => {
  const unsettled = (upload: Upload) => !isFinished(upload) && upload.status !== "failed";
  if (queue.reading.size > 0 || queue.uploads.some(unsettled)) event.preventDefault();
});
