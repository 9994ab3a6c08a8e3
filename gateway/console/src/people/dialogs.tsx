import { Menu, Text } from "@mantine/core";
import { type ReactNode, useState } from "react";
import { useNavigate } from "react-router";
import { useSession } from "../session/useSession";
import { FormDialog } from "../ui/Dialog";
import { showDone } from "../ui/notices";
import { common } from "../ui/texts";
import { remove, revokeSessions } from "./changes";
import { type Entity, isSelf, KINDS, type Kind } from "./entity";
import { NamesPicker, PasswordField } from "./fields";
import { OwnAccessWarning } from "./ownAccess";
import type { Open } from "./parts";
import { t } from "./texts";
import { type Change, submitting, useChanges } from "./useChanges";

interface ConfirmProps {
  open: Open;
  /** The label of the menu's item and of the dialog's button. */
  label: string;
  title: string;
  /** Says what goes and what stays. */
  text: string;
  change: Change;
  done: string;
  confirmWith?: string;
  /** The server would refuse, for the reason that the text gives. */
  inUse?: boolean;
  /** The address that is opened afterwards. */
  next?: string;
}

/** A menu's item for a change that cannot be undone. */
export function ConfirmItem({ open, label, title, text, change, done, confirmWith, inUse, next }: ConfirmProps) {
  const navigate = useNavigate();
  const dialog = (close: () => void) => (
    <FormDialog
      title={title}
      submit={label}
      destructive
      disabled={inUse}
      confirmWith={confirmWith}
      {...submitting(change)}
      onClose={close}
      onDone={() => {
        close();
        showDone(done);
        if (next) void navigate(next);
      }}
    >
      <Text size="sm">{text}</Text>
      <OwnAccessWarning changes={[change]} />
    </FormDialog>
  );
  return (
    <Menu.Item color={label === common.delete ? "red" : undefined} onClick={() => open(dialog)}>
      {label}
    </Menu.Item>
  );
}

export function DeleteItem({ entity, ...props }: { entity: Entity } & Pick<ConfirmProps, "open" | "next" | "inUse">) {
  const { kind, name } = entity;
  const { may, sender } = useSession();
  if (!may(`Delete${KINDS[kind].noun}`) || isSelf(entity, sender)) return null;
  return (
    <ConfirmItem
      {...props}
      label={common.delete}
      title={t.deleteTitle(name)}
      text={t[kind].deletion}
      change={remove(entity)}
      done={t.deleted(name)}
      confirmWith={kind === "user" ? name : undefined}
    />
  );
}

export function RevokeItem({ holder, open }: { holder: Entity<"user" | "role">; open: Open }) {
  return (
    <ConfirmItem
      open={open}
      label={t.revokeSessions}
      title={t.revokeTitle(holder.name)}
      text={t.revokeText}
      change={revokeSessions(holder)}
      done={t.revoked(holder.name)}
    />
  );
}

interface AddProps {
  title: string;
  kind: Kind;
  account: string;
  change: (name: string) => Change;
  /** Whether a name may have been there before the dialog. A retry then never takes it away. */
  mayBePresent: (name: string) => boolean;
  onClose: () => void;
}

/** Makes the same change for each of the chosen users, groups or policies. */
export function AddDialog({ title, kind, account, change, mayBePresent, onClose }: AddProps) {
  const [names, setNames] = useState<string[]>([]);
  const changes = names.map((name) => (mayBePresent(name) ? { ...change(name), revert: undefined } : change(name)));
  const { form } = useChanges(changes);
  return (
    <FormDialog title={title} submit={t.add} disabled={names.length === 0} onClose={onClose} {...form}>
      <NamesPicker kind={kind} account={account} value={names} onChange={setNames} data-autofocus />
      <OwnAccessWarning changes={changes} />
    </FormDialog>
  );
}

interface PasswordProps {
  name: string;
  change: (password: string) => Change;
  onClose: () => void;
  children: ReactNode;
}

export function PasswordDialog({ name, change, onClose, children }: PasswordProps) {
  const [password, setPassword] = useState("");
  const onDone = () => {
    onClose();
    showDone(t.passwordSet(name));
  };
  return (
    <FormDialog
      title={t.passwordOf(name)}
      size="lg"
      submit={common.save}
      onClose={onClose}
      onDone={onDone}
      {...submitting(change(password))}
    >
      <PasswordField required data-autofocus value={password} onChange={setPassword} />
      {children}
    </FormDialog>
  );
}
