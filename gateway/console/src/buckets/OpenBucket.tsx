import { useState } from "react";
import { useNavigate } from "react-router";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { PlaceInput } from "../ui/nameInputs";
import { common } from "../ui/texts";
import { t } from "./texts";
import { bucketAddress } from "./useBuckets";

export default function OpenBucket({ onClose }: { onClose: () => void }) {
  const navigate = useNavigate();
  const [path, setPath] = useState("");
  const [first = "", ...folders] = path.split("/");
  const name = first.trim();
  return (
    <FormDialog
      title={t.openByName}
      submit={t.open}
      onClose={onClose}
      disabled={!name}
      command={shell("aws s3 ls", `s3://${path}`)}
      onSubmit={async () => navigate(bucketAddress(name, folders.join("/")))}
    >
      <PlaceInput
        label={common.name}
        description={t.openHint}
        required
        data-autofocus
        value={path}
        onChange={setPath}
      />
    </FormDialog>
  );
}
