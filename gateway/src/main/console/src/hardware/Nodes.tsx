import { Button, Group, Menu, Text, Title } from "@mantine/core";
import { Server, Ticket } from "lucide-react";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { bytes, count } from "../language/format";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { DataTable } from "../ui/DataTable";
import { FormDialog, useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { Name, Time } from "../ui/values";
import { AddNode } from "./AddNode";
import { LIVE, type Node, spaceOf } from "./inventory";
import { ConditionBadge, NodeLink } from "./parts";
import { SharedAddresses } from "./SharedAddresses";
import { t } from "./texts";

function usage(node: Node): string {
  const [used, total] = spaceOf(node.disks);
  return total ? t.usedOf(bytes(used), bytes(total)) : "–";
}

export function Nodes({ nodes }: { nodes: Node[] }) {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  return (
    <>
      <DataTable
        label={t.nodes}
        rows={{ items: nodes, error: null, retry: () => {} }}
        rowKey={(node) => node.nodeId}
        empty={<Empty icon={Server} title={t.noNodes} />}
        columns={[
          { title: common.name, cell: (node) => <NodeLink node={node} /> },
          { title: t.state, width: 140, cell: (node) => <ConditionBadge of={node} /> },
          { title: t.role, width: 110, wideOnly: true, cell: (node) => node.role },
          { title: t.location, width: 220, wideOnly: true, cell: (node) => <Name>{node.location}</Name> },
          { title: t.address, wideOnly: true, cell: (node) => <Name>{node.address}</Name> },
          {
            title: t.disks,
            width: 80,
            alignRight: true,
            wideOnly: true,
            cell: (node) => (node.role === "dataserver" ? count(node.disks.length) : "–"),
          },
          { title: t.used, width: 170, alignRight: true, wideOnly: true, cell: usage },
        ]}
      />
      <SharedAddresses />
      <Group justify="space-between">
        <Title order={2}>{t.tokens}</Title>
        {may("CreateJoinToken") && (
          <Button variant="default" onClick={() => open((close) => <AddNode nodes={nodes} onClose={close} />)}>
            {t.addNode}
          </Button>
        )}
      </Group>
      <Tokens />
      {dialog}
    </>
  );
}

function Tokens() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const query = useAdmin("get", "/v1/tokens", {}, LIVE);
  const withdraw = (token: string) =>
    open((close) => (
      <FormDialog
        title={t.withdrawTitle(token)}
        submit={t.withdraw}
        destructive
        onClose={close}
        command={shell("coffer admin token delete", token)}
        onSubmit={() => admin.DELETE("/v1/tokens/{token}", { params: { path: { token } } })}
      >
        <Text size="sm">{t.withdrawText}</Text>
      </FormDialog>
    ));
  const menu = menuColumn<Schema["ListedToken"]>(
    (token) => token.id,
    (token) => <Menu.Item onClick={() => withdraw(token.id)}>{t.withdraw}</Menu.Item>,
  );
  return (
    <>
      <DataTable
        label={t.tokens}
        rows={rowsOf(query, ({ items }) => items.filter((token) => token.state === "OPEN"))}
        rowKey={(token) => token.id}
        empty={<Empty icon={Ticket} title={t.noTokens} text={t.noTokensText} />}
        columns={[
          { title: t.id, cell: (token) => <Name>{token.id}</Name> },
          { title: t.role, cell: (token) => token.role },
          { title: t.expires, cell: (token) => <Time at={token.expires} /> },
          ...(may("DeleteJoinToken") ? [menu] : []),
        ]}
      />
      {dialog}
    </>
  );
}
