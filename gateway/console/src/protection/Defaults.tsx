import { Button, Group } from "@mantine/core";
import type { ReactNode } from "react";
import { admin, type Schema } from "../api/admin";
import { NONE, undoing } from "../api/revisions";
import { useSession } from "../session/useSession";
import { act } from "../ui/notices";
import { common } from "../ui/texts";
import { Facts, Name } from "../ui/values";
import { t } from "./texts";

/** The default of the cluster, and those of single accounts. */
export function Defaults({ defaults }: { defaults: Schema["Defaults"] }) {
  return (
    <Facts
      facts={[
        [
          t.wholeCluster,
          <Default key="" policy={defaults.policy} removable={defaults.policy !== defaults.configured} />,
        ],
        ...defaults.accounts.map(({ accountId, name, policy }): [string, ReactNode] => [
          t.ofAccount(name || accountId),
          <Default key={accountId} policy={policy} account={accountId} removable />,
        ]),
      ]}
    />
  );
}

function Default({ policy, account, removable }: { policy: string; account?: string; removable: boolean }) {
  const { may } = useSession();
  const remove = () =>
    act(
      () => admin.DELETE("/v1/protection/default", { params: { query: { account } } }),
      t.defaultRemoved,
      undoing(NONE, (headers) => admin.PUT("/v1/protection/default", { headers, body: { policy, account } })),
    );
  return (
    <Group gap="xs" wrap="nowrap">
      <Name>{policy}</Name>
      {removable && may("DeleteDefaultProtection") && (
        <Button size="compact-xs" variant="default" flex="none" onClick={remove}>
          {common.remove}
        </Button>
      )}
    </Group>
  );
}
