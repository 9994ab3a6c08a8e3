/** A file with its path below the target folder. An empty folder is an empty file whose path ends with a slash. */
export interface Chosen {
  path: string;
  file: File;
  /** Why the browser could not open it. */
  error?: unknown;
  /** The browser's dialog for a folder reports only files, so empty folders are missing. */
  fromFolderDialog?: boolean;
}

export type Choice = Iterable<Chosen> | AsyncIterable<Chosen>;

export function picked(files: FileList): Choice {
  return [...files].map((file) => ({
    path: file.webkitRelativePath || file.name,
    file,
    fromFolderDialog: !!file.webkitRelativePath,
  }));
}

/** The dropped files and the content of the dropped folders. Call it during the event, which alone can read them. */
export function dropped(transfer: DataTransfer): Choice {
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  return entries.length > 0 ? walk(entries, "") : picked(transfer.files);
}

const isFile = (entry: FileSystemEntry): entry is FileSystemFileEntry => entry.isFile;
const isFolder = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory;
const withoutContent = (path: string, error?: unknown): Chosen => ({ path, file: new File([], ""), error });

function open(entry: FileSystemFileEntry, path: string): Promise<Chosen> {
  return new Promise((resolve) =>
    entry.file(
      (file) => resolve({ path, file }),
      (error) => resolve(withoutContent(path, error)),
    ),
  );
}

async function* walk(entries: FileSystemEntry[], parent: string): AsyncGenerator<Chosen> {
  yield* await Promise.all(entries.filter(isFile).map((entry) => open(entry, parent + entry.name)));
  for (const folder of entries.filter(isFolder)) {
    const path = `${parent}${folder.name}/`;
    const reader = folder.createReader();
    const read = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    try {
      let some = await read();
      if (some.length === 0) yield withoutContent(path);
      for (; some.length > 0; some = await read()) yield* walk(some, path);
    } catch (error) {
      yield withoutContent(path, error);
    }
  }
}
