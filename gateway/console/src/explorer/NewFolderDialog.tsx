import { useState } from "react";
import { isRefusal } from "../api/http";
import { s3 } from "../api/s3";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { TextReadingInput } from "../ui/nameInputs";
import type { Notation } from "../ui/ReadingInput";
import { common } from "../ui/texts";
import { asFolder, visible } from "./names";
import { t } from "./texts";

/** A leading slash would make a folder without a name. */
const FOLDER: Notation<string> = {
  kind: "folder",
  read: (text) => text.replace(/^\/+/, "") || undefined,
  write: String,
  explain: (name, text) => (visible(name) === text ? "" : common.readAs(visible(name))),
  remedy: t.leadingSlash,
};

export function NewFolderDialog({ bucket, prefix, onClose }: { bucket: string; prefix: string; onClose: () => void }) {
  const [name, setName] = useState("");
  const key = prefix + asFolder(name);
  const create = () =>
    s3({ method: "PUT", bucket, key, headers: { "If-None-Match": "*" }, action: "s3:PutObject" }).catch((error) => {
      throw isRefusal(error, "PreconditionFailed") ? new Error(t.folderExists) : error;
    });
  return (
    <FormDialog
      title={t.newFolder}
      submit={common.create}
      command={shell("aws s3api put-object --bucket", bucket, "--key", key, "--if-none-match", "*")}
      onSubmit={create}
      onClose={onClose}
    >
      <TextReadingInput notation={FOLDER} label={common.name} required data-autofocus value={name} onChange={setName} />
    </FormDialog>
  );
}
