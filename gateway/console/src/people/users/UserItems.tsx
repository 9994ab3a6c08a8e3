import { Menu, Radio, Stack } from "@mantine/core";
import { useState } from "react";
import { type Schema, useAdmin } from "../../api/admin";
import { useSession } from "../../session/useSession";
import { timeColumn } from "../../ui/columns";
import { FormDialog } from "../../ui/Dialog";
import { Loaded } from "../../ui/Loaded";
import { common } from "../../ui/texts";
import { Time } from "../../ui/values";
import { type OperatorRole, removePassword, setOperator, setPassword, switchUser } from "../changes";
import { ConfirmItem, PasswordDialog, RevokeItem } from "../dialogs";
import type { Entity } from "../entity";
import { isSelf } from "../entity";
import { OwnAccessWarning } from "../ownAccess";
import { Hint, type Open } from "../parts";
import { t } from "../texts";
import { apply, submitting } from "../useChanges";

type State = Pick<Schema["ListedUser"], "enabled" | "hasPassword" | "operator" | "lastSignIn" | "details"> & {
  origin?: string;
};

const isExternal = (user: State) => !!(user.origin ?? user.details?.origin);

/** Only sign-ins with a password of this store are recorded, so a missing time does not mean "never". */
export const signInColumn = timeColumn<State>(t.lastSignIn, (user) => user.lastSignIn, {
  width: 160,
  cell: (user) => {
    if (user.lastSignIn) return <Time at={user.lastSignIn} />;
    return <Hint>{user.hasPassword ? t.passwordUnused : isExternal(user) ? t.notRecorded : t.noPassword}</Hint>;
  },
});

interface Props {
  user: Entity<"user">;
  state: State;
  open: Open;
}

/** The menu of a user. Everybody may set a password and revoke sessions for themselves, so other routes decide the offer. */
export function UserItems({ user, state, open }: Props) {
  const { may, sender } = useSession();
  const [enable, disable] = [switchUser(user, "enable"), switchUser(user, "disable")];
  const password = (close: () => void) => (
    <PasswordDialog name={user.name} change={(typed) => setPassword(user, typed)} onClose={close}>
      <Hint>{t.passwordEffect(user.account, user.name)}</Hint>
    </PasswordDialog>
  );
  return (
    <>
      {(may("CreateUser") || may("DeletePassword")) && !isExternal(state) && (
        <Menu.Item onClick={() => open(password)}>{t.setPassword}</Menu.Item>
      )}
      {may("DeletePassword") && state.hasPassword && (
        <ConfirmItem
          open={open}
          label={t.removePassword}
          title={t.passwordOf(user.name)}
          text={t.removePasswordText}
          change={removePassword(user)}
          done={t.passwordRemoved(user.name)}
        />
      )}
      {may("PutOperatorRole") && (
        <Menu.Item onClick={() => open((close) => <OperatorDialog user={user} was={state.operator} onClose={close} />)}>
          {t.changeOperatorRole}
        </Menu.Item>
      )}
      {may("DisableUser") && <RevokeItem holder={user} open={open} />}
      {may("DisableUser") &&
        !isSelf(user, sender) &&
        (state.enabled ? (
          <Menu.Item onClick={() => apply(disable, t.nowDisabled(user.name), enable)}>{t.disable}</Menu.Item>
        ) : (
          <Menu.Item onClick={() => apply(enable, t.nowEnabled(user.name), disable)}>{t.enable}</Menu.Item>
        ))}
      {may("DisableUser") && isSelf(user, sender) && <Menu.Label maw={260}>{t.notYourself}</Menu.Label>}
    </>
  );
}

function rolesIn({ root, tenant }: Schema["ListedAccount"]): OperatorRole[] {
  if (root) return ["NONE", "READ_ONLY", "OPERATIONS", "FULL"];
  return tenant ? ["NONE", "TENANT_ADMIN"] : ["NONE"];
}

function OperatorDialog({ user, was, onClose }: { user: Entity<"user">; was: OperatorRole; onClose: () => void }) {
  const [role, setRole] = useState(was);
  const account = useAdmin("get", "/v1/accounts/{account}", { params: { path: { account: user.account } } });
  return (
    <FormDialog
      title={t.changeOperatorRole}
      submit={common.save}
      disabled={role === was}
      onClose={onClose}
      {...submitting(setOperator(user, role))}
    >
      <Loaded query={account}>
        {(shown) => (
          <>
            <Radio.Group label={user.name} value={role} onChange={setRole}>
              <Stack gap="sm" mt="xs">
                {rolesIn(shown).map((each) => (
                  <Radio key={each} value={each} label={t.operators[each]} description={t.operatorRights[each]} />
                ))}
              </Stack>
            </Radio.Group>
            <Hint>{rolesIn(shown).length > 1 ? t.operatorWarning : t.noOperatorsHere}</Hint>
            <OwnAccessWarning changes={[setOperator(user, role)]} />
          </>
        )}
      </Loaded>
    </FormDialog>
  );
}
