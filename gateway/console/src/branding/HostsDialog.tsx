import { useState } from "react";
import { admin, answer } from "../api/admin";
import type { Revised } from "../api/revisions";
import { shell } from "../ui/Command";
import { NamesInput } from "../ui/nameInputs";
import { RevisedDialog } from "../ui/RevisedDialog";
import { common } from "../ui/texts";
import { t } from "./texts";

interface Props {
  tenant: string;
  stored: Revised<string[]>;
  onClose: () => void;
}

export function HostsDialog({ tenant, stored, onClose }: Props) {
  const [hosts, setHosts] = useState(stored.document.join());
  const params = { path: { tenant } };
  const read = async () => {
    const now = await answer(admin.GET("/v1/tenants/{tenant}/branding", { params }));
    return { document: now.hosts, revision: now.hostsRevision };
  };
  return (
    <RevisedDialog
      title={t.editHosts}
      submit={common.save}
      onClose={onClose}
      revision={stored.revision}
      read={read}
      mine={hosts.split(",").filter(Boolean)}
      onSubmit={(headers) => admin.PUT("/v1/tenants/{tenant}/branding/hosts", { params, headers, body: { hosts } })}
      command={shell("coffer admin branding set-hosts", `--tenant=${tenant}`, hosts) + (hosts ? "" : " ''")}
    >
      <NamesInput
        label={t.hosts}
        description={t.hostsHint}
        placeholder="console.example.com"
        value={hosts}
        onChange={setHosts}
        data-autofocus
      />
    </RevisedDialog>
  );
}
