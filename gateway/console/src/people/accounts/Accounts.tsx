import { TextInput } from "@mantine/core";
import { Briefcase } from "lucide-react";
import { useNavigate } from "react-router";
import { type Schema, useAdmin } from "../../api/admin";
import { rowsOf } from "../../api/queries";
import { LimitCards } from "../../limits/LimitCards";
import { holdingColumns } from "../../limits/quota";
import { LevelProfile } from "../../profiles/LevelProfile";
import { useSession } from "../../session/useSession";
import { textColumn } from "../../ui/columns";
import { DataTable } from "../../ui/DataTable";
import { FormDialog } from "../../ui/Dialog";
import { Empty } from "../../ui/Empty";
import { menuColumn } from "../../ui/RowMenu";
import { common } from "../../ui/texts";
import { useDialog } from "../../ui/useDialog";
import { useForm } from "../../ui/useForm";
import { accountPage, tenantPage } from "../entity";
import { NameField, PasswordField } from "../fields";
import { PeopleTab } from "../PeopleTab";
import { CreateButton, Hint, nothingFound, type Open, stateColumn, Toolbar, useFilter } from "../parts";
import { t } from "../texts";
import { useChanges } from "../useChanges";
import { AccountItems, TenantPicker } from "./AccountItems";
import { createAccount, setRootPassword } from "./changes";

type Account = Schema["ListedAccount"];

/** All accounts within reach. A person who reaches only their own account sees its profile instead. */
export function Accounts() {
  const { may, sender } = useSession();
  const filter = useFilter();
  const [dialog, open] = useDialog();
  const create = may("CreateAccount") && (
    <CreateButton onClick={() => open((close) => <CreateAccount onClose={close} />)}>{t.createAccount}</CreateButton>
  );
  return (
    <PeopleTab ofAccounts>
      {may("ListAccounts") ? (
        <>
          <Toolbar label={t.filterAccounts} action={create} />
          <AccountTable filter={filter} open={open} />
        </>
      ) : (
        <>
          <LimitCards kind="account" name={sender.account} />
          <LevelProfile level={{ kind: "account", name: sender.account }} />
        </>
      )}
      {dialog}
    </PeopleTab>
  );
}

export function AccountTable({ tenant, filter = "", open }: { tenant?: string; filter?: string; open: Open }) {
  const { may } = useSession();
  const matches = ({ name, accountId, email, tenant: owner }: Account) =>
    [name, accountId, email, owner].some((each) => each.toLowerCase().includes(filter.toLowerCase()));
  const query = useAdmin("get", "/v1/accounts", { params: { query: { tenant, details: true } } });
  const to = (account: Account) => account.tenant && tenantPage(account.tenant);
  const menu = menuColumn<Account>(
    (account) => account.name,
    (account) => <AccountItems account={account} open={open} />,
  );
  return (
    <DataTable<Account>
      label={t.accounts}
      rows={rowsOf(query, (page) => page.items.filter(matches))}
      rowKey={(account) => account.accountId}
      empty={filter ? nothingFound : <Empty icon={Briefcase} title={t.noAccounts} text={t.accountPurpose} />}
      columns={[
        textColumn(common.name, (account) => account.name, { to: (account) => accountPage(account.name) }),
        textColumn(t.tenant, (account) => account.tenant, { to, wideOnly: true, hideIfUniform: true }),
        textColumn(t.accountId, (account) => account.accountId, { wideOnly: true }),
        ...holdingColumns(query.data?.items),
        { ...stateColumn, wideOnly: true },
        ...(may("DeleteAccount") ? [menu] : []),
      ]}
    />
  );
}

/** With a tenant, the dialog offers no other. */
export function CreateAccount({ tenant, onClose }: { tenant?: string; onClose: () => void }) {
  const { may } = useSession();
  const navigate = useNavigate();
  const { values, value, text } = useForm({ typed: "", email: "", chosen: "", password: "" });
  const { typed, email, chosen, password } = values;
  const name = typed.trim();
  const creation = createAccount(name, email.trim(), tenant ?? chosen);
  const { form, isDone } = useChanges([creation, password && setRootPassword(name, password)]);
  const disabled = isDone(creation);
  return (
    <FormDialog
      title={t.createAccount}
      size="lg"
      submit={common.create}
      onClose={onClose}
      onDone={() => navigate(accountPage(name))}
      {...form}
    >
      <Hint>{t.accountPurpose}</Hint>
      <NameField {...value("typed")} disabled={disabled} />
      <TextInput label={t.email} {...text("email")} disabled={disabled} />
      {!tenant && may("MoveAccount") && <TenantPicker {...value("chosen")} disabled={disabled} />}
      <PasswordField label={t.rootPassword} {...value("password")} />
      {disabled && <Hint>{t.partlyDone}</Hint>}
    </FormDialog>
  );
}
