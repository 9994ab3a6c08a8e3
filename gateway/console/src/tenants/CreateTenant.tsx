import { Checkbox, Divider, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin } from "../api/admin";
import { exactSize } from "../language/amounts";
import { t as limits } from "../limits/texts";
import { createAccount } from "../people/accounts/changes";
import { tenantPage } from "../people/entity";
import { DescriptionField, NameField } from "../people/fields";
import { HandOver } from "../people/HandOver";
import { Hint } from "../people/parts";
import { t as people } from "../people/texts";
import { useChanges } from "../people/useChanges";
import { SizeInput } from "../ui/amountInputs";
import { shell } from "../ui/Command";
import { useForm } from "../ui/useForm";
import { t } from "./texts";
import { useAdministrator } from "./useAdministrator";

/** Creates a tenant that is ready to be handed over. */
export function CreateTenant({ onClose }: { onClose: () => void }) {
  const { values, value, flag } = useForm({ typed: "", description: "", handOver: true });
  const { typed, description, handOver } = values;
  const [bytes, setBytes] = useState<number>();
  const [ownAccountName, setAccountName] = useState<string>();
  const name = typed.trim();
  const account = (ownAccountName ?? name).trim();
  const administrator = useAdministrator(name, account, "admin");
  const creation = {
    command: shell("coffer admin tenant create", name, description && ["--description", description]),
    run: () => admin.POST("/v1/tenants", { body: { name, description } }),
  };
  const firstAccount = createAccount(account, "", name);
  const quota = {
    command: shell("coffer admin quota set --tenant", name, "--bytes", exactSize(bytes || 0).replace(" ", "")),
    run: () => admin.PATCH("/v1/tenants/{tenant}/quota", { params: { path: { tenant: name } }, body: { bytes } }),
  };
  const rest = handOver ? [firstAccount, ...administrator.changes] : [];
  const { form, isDone } = useChanges([creation, bytes !== undefined && quota, ...rest]);
  const login = handOver ? administrator.login : undefined;
  return (
    <HandOver title={t.create} login={login} next={tenantPage(name)} onClose={onClose} {...form}>
      <NameField {...value("typed")} disabled={isDone(creation)} />
      <DescriptionField {...value("description")} disabled={isDone(creation)} />
      <SizeInput
        label={limits.quota.one}
        description={t.quotaHint}
        value={bytes}
        onChange={setBytes}
        disabled={isDone(quota)}
      />
      <Divider />
      <Checkbox label={t.handOver} {...flag("handOver")} disabled={isDone(firstAccount)} />
      {handOver && (
        <>
          <TextInput
            label={people.account}
            required
            value={ownAccountName ?? name}
            onChange={(event) => setAccountName(event.target.value)}
            disabled={isDone(firstAccount)}
          />
          {administrator.fields(isDone)}
        </>
      )}
      {isDone(creation) && <Hint>{people.partlyDone}</Hint>}
    </HandOver>
  );
}
