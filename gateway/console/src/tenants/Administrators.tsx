import { Menu, Select } from "@mantine/core";
import { UserRoundCog } from "lucide-react";
import { useState } from "react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { usePages } from "../api/queries";
import { setOperator } from "../people/changes";
import { isSelf, pageOf } from "../people/entity";
import { HandOver } from "../people/HandOver";
import { Hint, type Open, SectionButton, stateColumn } from "../people/parts";
import { t as people } from "../people/texts";
import { apply, restoring, useChanges } from "../people/useChanges";
import { signInColumn } from "../people/users/UserItems";
import { useSession } from "../session/useSession";
import { textColumn } from "../ui/columns";
import { DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { Section } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { t } from "./texts";
import { useAdministrator } from "./useAdministrator";

type Found = Schema["FoundUser"];

const userOf = ({ account, name }: Found) => ({ kind: "user", account, name }) as const;

export function Administrators({ tenant, open }: { tenant: string; open: Open }) {
  const { may, sender } = useSession();
  const rows = usePages(["administrators", tenant], (after) =>
    answer(admin.GET("/v1/users", { params: { query: { tenant, operators: true, details: true, after } } })),
  );
  const add = (close: () => void) => <CreateAdministrator tenant={tenant} onClose={close} />;
  const menu = menuColumn<Found>(
    (found) => found.name,
    (found) => (
      <Menu.Item
        disabled={isSelf(userOf(found), sender)}
        onClick={() =>
          apply(
            setOperator(userOf(found), "NONE"),
            t.roleRevoked(found.name),
            restoring(setOperator(userOf(found), found.operator)),
          )
        }
      >
        {t.revokeRole}
      </Menu.Item>
    ),
  );
  return (
    <Section
      title={t.administrators}
      actions={
        may("PutOperatorRole") && <SectionButton onClick={() => open(add)}>{t.createAdministrator}</SectionButton>
      }
    >
      <DataTable<Found>
        label={t.administrators}
        rows={rows}
        rowKey={(found) => pageOf(userOf(found))}
        empty={<Empty icon={UserRoundCog} title={t.noAdministrators} text={people.operatorRights.TENANT_ADMIN} />}
        columns={[
          textColumn(common.name, (found) => found.name, { to: (found) => pageOf(userOf(found)) }),
          textColumn(people.account, (found) => found.account),
          signInColumn,
          { ...stateColumn, wideOnly: true },
          ...(may("PutOperatorRole") ? [menu] : []),
        ]}
      />
    </Section>
  );
}

function CreateAdministrator({ tenant, onClose }: { tenant: string; onClose: () => void }) {
  const accounts = useAdmin("get", "/v1/accounts", { params: { query: { tenant } } }).data?.items;
  const [chosen, setChosen] = useState<string | null>(null);
  const account = chosen ?? accounts?.[0]?.name;
  const administrator = useAdministrator(tenant, account ?? "", "");
  const { form, isDone } = useChanges(administrator.changes);
  return (
    <HandOver title={t.createAdministrator} login={administrator.login} disabled={!account} onClose={onClose} {...form}>
      <Hint>{accounts?.length === 0 ? t.needsAccount : people.operatorRights.TENANT_ADMIN}</Hint>
      <Select
        label={people.account}
        required
        searchable
        limit={100}
        allowDeselect={false}
        data={accounts?.map((each) => each.name) ?? []}
        value={account ?? null}
        onChange={setChosen}
        disabled={isDone(administrator.creation)}
      />
      {administrator.fields(isDone)}
      {isDone(administrator.creation) && <Hint>{people.partlyDone}</Hint>}
    </HandOver>
  );
}
