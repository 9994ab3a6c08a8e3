import { Checkbox } from "@mantine/core";
import { useState } from "react";
import { useNavigate } from "react-router";
import { useSession } from "../../session/useSession";
import { FormDialog } from "../../ui/Dialog";
import { common } from "../../ui/texts";
import { attach, create, join, putInline, setPassword } from "../changes";
import { pageOf } from "../entity";
import { DescriptionField, NameField, NamesPicker, PasswordField } from "../fields";
import { Hint } from "../parts";
import { PolicyComposer } from "../policies/PolicyComposer";
import { t } from "../texts";
import { useChanges } from "../useChanges";

const INLINE_POLICY = "access";

/** Creates a user together with its password, groups and policies. */
export function CreateUser({ account, onClose }: { account: string; onClose: () => void }) {
  const { may } = useSession();
  const navigate = useNavigate();
  const [name, setName] = useState("");
  const [description, setDescription] = useState("");
  const [password, setNewPassword] = useState("");
  const [groups, setGroups] = useState<string[]>([]);
  const [policies, setPolicies] = useState<string[]>([]);
  const [inline, setInline] = useState(false);
  const [document, setDocument] = useState("");
  const user = { kind: "user", account, name: name.trim() } as const;
  const creation = create(user, description);
  const login = setPassword(user, password);
  const { form, isDone } = useChanges([
    creation,
    password && login,
    ...groups.map((group) => join(account, group, user.name)),
    ...policies.map((policy) => attach(user, policy)),
    inline && putInline(user, INLINE_POLICY, document),
  ]);
  return (
    <FormDialog
      title={t.user.create}
      size="lg"
      submit={common.create}
      onClose={onClose}
      onDone={() => navigate(pageOf(user))}
      {...form}
    >
      <NameField value={name} onChange={setName} disabled={isDone(creation)} />
      <DescriptionField value={description} onChange={setDescription} disabled={isDone(creation)} />
      <PasswordField value={password} onChange={setNewPassword} disabled={isDone(login)} />
      {may("AddUserToGroup") && <NamesPicker kind="group" account={account} value={groups} onChange={setGroups} />}
      {may("AttachUserPolicy") && (
        <NamesPicker kind="policy" account={account} value={policies} onChange={setPolicies} />
      )}
      {may("PutUserPolicy") && (
        <Checkbox label={t.withInline} checked={inline} onChange={(event) => setInline(event.target.checked)} />
      )}
      {inline && <PolicyComposer account={account} value={document} onChange={setDocument} />}
      {isDone(creation) && <Hint>{t.partlyDone}</Hint>}
    </FormDialog>
  );
}
