import { Textarea } from "@mantine/core";
import { useState } from "react";
import { admin, answer } from "../api/admin";
import type { Revised } from "../api/revisions";
import { shell } from "../ui/Command";
import { RevisedDialog } from "../ui/RevisedDialog";
import { common } from "../ui/texts";
import { t } from "./texts";

interface Props {
  tenant: string;
  stored: Revised<string[]>;
  onClose: () => void;
}

export function HostsDialog({ tenant, stored, onClose }: Props) {
  const [typed, setTyped] = useState(stored.document.join("\n"));
  const names = typed.split(/[\s,]+/).filter(Boolean);
  const hosts = names.join(",");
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
      mine={names}
      onSubmit={(headers) => admin.PUT("/v1/tenants/{tenant}/branding/hosts", { params, headers, body: { hosts } })}
      command={shell("coffer admin branding set-hosts", `--tenant=${tenant}`, hosts) + (hosts ? "" : " ''")}
    >
      <Textarea
        label={t.hosts}
        description={t.hostsHint}
        placeholder="console.example.com"
        rows={4}
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
        data-autofocus
      />
    </RevisedDialog>
  );
}
