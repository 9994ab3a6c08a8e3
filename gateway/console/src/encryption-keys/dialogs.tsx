import { NativeSelect, Text, TextInput } from "@mantine/core";
import { admin, answer, type Schema } from "../api/admin";
import { revised } from "../api/revisions";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { NamesInput } from "../ui/nameInputs";
import { RevisedDialog } from "../ui/RevisedDialog";
import { common } from "../ui/texts";
import { useForm } from "../ui/useForm";
import { t } from "./texts";

export type Key = Schema["ListedMasterKey"];
type Action = "rotate" | "rewrap" | "share" | "disable" | "enable";

export const nameOf = ({ alias, keyId }: Key) => alias || keyId;

export function actionsOf({ alias, enabled, versions, dataVersions }: Key, hasRootKey: boolean): Action[] {
  if (!enabled) return ["enable"];
  if (alias === "alias/coffer/converted") return [];
  const actions = [
    hasRootKey && "rotate",
    hasRootKey && !dataVersions.startsWith(`${versions}.`) && "rewrap",
    alias !== "alias/coffer/sse-s3" && "share",
    !t.builtIn[alias] && "disable",
  ] as const;
  return actions.filter((action) => action !== false);
}

export function CreateKey({ onClose }: { onClose: () => void }) {
  const { values: body, text } = useForm({ alias: "", description: "", account: "" });
  const options = Object.entries(body).map(([name, value]) => value && [`--${name}`, value]);
  return (
    <FormDialog
      title={t.create}
      submit={common.create}
      onClose={onClose}
      onSubmit={() => admin.POST("/v1/kms/keys", { body })}
      command={shell("coffer admin kms key create", ...options)}
    >
      <TextInput label={common.name} description={t.nameHint} required data-autofocus {...text("alias")} />
      <TextInput label={t.description} {...text("description")} />
      <TextInput label={t.account} description={t.accountHint} {...text("account")} />
    </FormDialog>
  );
}

export function ChangeKey({ action, of, onClose }: { action: Action; of: Key; onClose: () => void }) {
  const broad = of.users === "anybody" || of.users === "every-account";
  const { values, text, value } = useForm({ scope: broad ? of.users : "", accounts: broad ? "" : of.users });
  const users = values.scope || values.accounts;
  const params = { path: { keyId: of.keyId } };
  const shares = action === "share";
  const read = async () =>
    revised((await answer(admin.GET("/v1/kms/keys"))).items.find(({ keyId }) => keyId === of.keyId));
  const scopes = Object.entries(t.scopes).map(([value, label]) => ({ value, label }));
  return (
    <RevisedDialog
      title={`${t[action]}: ${nameOf(of)}`}
      submit={t[action]}
      destructive={action === "disable"}
      confirmWith={action === "disable" ? nameOf(of) : undefined}
      onClose={onClose}
      revision={of.revision}
      read={read}
      show={(stored) => ({ users: stored.users })}
      mine={{ users }}
      onSubmit={(headers) =>
        shares
          ? admin.POST("/v1/kms/keys/{keyId}/share", { params, headers, body: { users } })
          : admin.POST(`/v1/kms/keys/{keyId}/${action}`, { params })
      }
      command={shell("coffer admin kms key", action, of.keyId, shares && users)}
    >
      <Text size="sm">{t[`${action}Text`]}</Text>
      {shares && <NativeSelect label={t.users} data={scopes} data-autofocus {...text("scope")} />}
      {shares && !values.scope && <NamesInput label={t.accounts} description={t.accountsHint} {...value("accounts")} />}
    </RevisedDialog>
  );
}
