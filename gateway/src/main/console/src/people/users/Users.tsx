import { Checkbox } from "@mantine/core";
import { UserRound } from "lucide-react";
import { admin, answer, type Schema } from "../../api/admin";
import { useSession } from "../../session/useSession";
import type { Column } from "../../ui/DataTable";
import { useParameter } from "../../ui/useParameter";
import { EntityList } from "../EntityList";
import { accountPage, KINDS, useAccount } from "../entity";
import { createdColumn, NameLink, stateColumn } from "../parts";
import { t } from "../texts";
import { CreateUser } from "./CreateUser";
import { UserItems } from "./UserItems";

type Row = Schema["ListedUser"] | Schema["FoundUser"];

export function Users() {
  const { may } = useSession();
  const account = useAccount();
  const [scope, setScope] = useParameter("in");
  const everywhere = scope === "all" && may("SearchUsers");
  const ownerOf = (user: Row) => ("account" in user ? user.account : account);
  const accountColumn: Column<Row> = {
    title: t.account,
    cell: (user) => <NameLink to={accountPage(ownerOf(user))}>{ownerOf(user)}</NameLink>,
  };
  return (
    <EntityList<Row>
      kind="user"
      icon={UserRound}
      variant={scope}
      fetchPage={(query) =>
        everywhere
          ? answer(admin.GET("/v1/users", { params: { query } }))
          : answer(admin.GET(KINDS.user.list, { params: { path: { account }, query } }))
      }
      columns={[
        ...(everywhere ? [accountColumn] : []),
        {
          title: t.operatorRole,
          width: 200,
          wideOnly: true,
          cell: (user) => user.operator !== "NONE" && t.operators[user.operator],
        },
        { ...stateColumn, wideOnly: everywhere },
        createdColumn,
      ]}
      creation={(close) => <CreateUser account={account} onClose={close} />}
      items={(user, open) => (
        <UserItems user={{ kind: "user", account: ownerOf(user), name: user.name }} state={user} open={open} />
      )}
    >
      {may("SearchUsers") && (
        <Checkbox
          label={t.inAllAccounts}
          checked={everywhere}
          onChange={(event) => setScope(event.target.checked ? "all" : "")}
        />
      )}
    </EntityList>
  );
}
