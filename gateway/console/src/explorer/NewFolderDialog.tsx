import { TextInput } from "@mantine/core";
import { useState } from "react";
import { isRefusal } from "../api/http";
import { s3 } from "../api/s3";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { common } from "../ui/texts";
import { asFolder } from "./names";
import { t } from "./texts";

export function NewFolderDialog({ bucket, prefix, onClose }: { bucket: string; prefix: string; onClose: () => void }) {
  const [name, setName] = useState("");
  const key = prefix + asFolder(name.replace(/^\/+/, ""));
  const create = () =>
    s3({ method: "PUT", bucket, key, headers: { "If-None-Match": "*" }, action: "s3:PutObject" }).catch((error) => {
      throw isRefusal(error, "PreconditionFailed") ? new Error(t.folderExists) : error;
    });
  return (
    <FormDialog
      title={t.newFolder}
      submit={common.create}
      command={shell("aws s3api put-object --bucket", bucket, "--key", key, "--if-none-match", "*")}
      disabled={name !== "" && key === prefix}
      onSubmit={create}
      onClose={onClose}
    >
      <TextInput
        label={common.name}
        required
        data-autofocus
        value={name}
        onChange={(event) => setName(event.target.value)}
      />
    </FormDialog>
  );
}
