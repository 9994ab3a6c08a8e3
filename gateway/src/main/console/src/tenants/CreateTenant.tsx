import { Checkbox, Divider, TextInput } from "@mantine/core";
import { useState } from "react";
import { useNavigate } from "react-router";
import { admin } from "../api/admin";
import { createAccount } from "../people/accounts/changes";
import { tenantPage } from "../people/entity";
import { DescriptionField, NameField } from "../people/fields";
import { Hint } from "../people/parts";
import { t as people } from "../people/texts";
import { useChanges } from "../people/useChanges";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { showDone } from "../ui/notices";
import { common } from "../ui/texts";
import { t } from "./texts";
import { useAdministrator } from "./useAdministrator";

/** Creates a tenant that is ready to be handed over. */
export function CreateTenant({ onClose }: { onClose: () => void }) {
  const navigate = useNavigate();
  const [typed, setName] = useState("");
  const [description, setDescription] = useState("");
  const [handOver, setHandOver] = useState(true);
  const [ownAccountName, setAccountName] = useState<string>();
  const name = typed.trim();
  const account = (ownAccountName ?? name).trim();
  const administrator = useAdministrator(account);
  const creation = {
    command: shell("coffer admin tenant create", name, description && ["--description", description]),
    run: () => admin.POST("/v1/tenants", { body: { name, description } }),
  };
  const firstAccount = createAccount(account, "", name);
  const { form, isDone } = useChanges(handOver ? [creation, firstAccount, ...administrator.changes] : [creation]);
  const onDone = () => {
    if (handOver) showDone(administrator.done);
    void navigate(tenantPage(name));
  };
  return (
    <FormDialog title={t.create} size="lg" submit={common.create} onClose={onClose} onDone={onDone} {...form}>
      <NameField value={typed} onChange={setName} disabled={isDone(creation)} />
      <DescriptionField value={description} onChange={setDescription} disabled={isDone(creation)} />
      <Divider />
      <Checkbox label={t.handOver} checked={handOver} onChange={(event) => setHandOver(event.target.checked)} />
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
    </FormDialog>
  );
}
