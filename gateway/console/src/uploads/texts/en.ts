import { count, plural } from "../../language/format";

const files = (value: number) => plural(value, "file", "files");

export const en = {
  upload: "Upload",
  uploads: "Uploads",
  files: "Files",
  folder: "Folder",
  withoutEmptyFolders:
    "The browser leaves out empty folders when you choose a folder. Drop it on the list to keep them.",
  dropToUpload: "Drop to upload",
  uploading: (done: number, all: number) => `Uploading: ${count(done)} of ${count(all)} done`,
  paused: (done: number, all: number) => `Paused: ${count(done)} of ${count(all)} done`,
  uploaded: (done: number) => `${files(done)} uploaded`,
  uploadedSome: (done: number, all: number) => `${count(done)} of ${files(all)} uploaded`,
  partOf: (part: string, whole: string) => `${part} of ${whole}`,
  timeLeft: (time: string) => `${time} left`,
  progress: "Progress",
  reconnecting: "Waiting for the server. The upload continues by itself.",
  pause: "Pause",
  resume: "Resume",
  cancelAll: "Cancel all",
  cancelOne: (name: string) => `Cancel ${name}`,
  retryAll: "Retry all",
  showCause: "Show cause",
  showFiles: "Show files",
  hideFiles: "Hide files",
  more: (value: number) => `and ${count(value)} more`,
  statuses: {
    waiting: "Waiting",
    running: "Uploading",
    exists: "Exists",
    failed: "Failed",
    done: "Uploaded",
    skipped: "Skipped",
    cancelled: "Cancelled",
  },
  counts: {
    failed: (value: number) => `${count(value)} failed`,
    skipped: (value: number) => `${count(value)} skipped`,
    cancelled: (value: number) => `${count(value)} cancelled`,
  },
  exist: (value: number) => plural(value, "file already exists", "files already exist"),
  replacingLoses: "Without versioning, a replaced file cannot be restored.",
  appliesToRest: "Your choice also applies to the rest of this upload.",
  replace: "Replace",
  skip: "Skip",
  interrupted: "The connection was repeatedly cut during this request. A proxy may limit its size or duration.",
  proxyLimit: (size: string) =>
    `A proxy refused ${size} as too large (413). Its operator must raise the body limit, which is client_max_body_size in nginx.`,
  tooLarge: (limit: string) => `The file is larger than the limit of ${limit}.`,
  unreadable: "The file cannot be read, or has changed since you chose it. Choose it again.",
  doesNotFit: (size: string, room: string) =>
    `This file needs ${size}, but the quota leaves only ${room}. Nothing was sent.`,
  quotaOfBytes: "The quota has no room for this file.",
  quotaOfFiles: "The quota allows no more files.",
  makeRoom: "Delete files or older versions, or ask for a larger quota.",
  disksFull: "The store's disks have no room for this file. Tell its operator.",
  partsKept: "Another try continues from here. Cancelling deletes the parts that were sent.",
  unfinished: (name: string) =>
    `The upload of “${name}” is unfinished and takes up room. Upload the file again to continue it.`,
  discard: "Discard",
};
