import { Button } from "@mantine/core";
import { Plus } from "lucide-react";
import { Route, Routes } from "react-router";
import { StateUnknown } from "../alarms/StateUnknown";
import { bytes } from "../language/format";
import { useSession } from "../session/useSession";
import { useDialog } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { Page } from "../ui/Page";
import { AddHost } from "./AddHost";
import { Attention } from "./Attention";
import { AddDisk } from "./diskDialogs";
import { Floor } from "./Floor";
import { Groups } from "./Groups";
import "./hardware.css";
import { spaceOf, useInventory } from "./inventory";
import { LostVolumes } from "./LostVolumes";
import { Nodes } from "./Nodes";
import { Panel } from "./Panel";
import { Rebalance } from "./Rebalance";
import { Repair } from "./Repair";
import { t } from "./texts";

const TABS = [
  { title: t.disks, to: "/hardware" },
  { title: t.nodes, to: "/hardware/nodes" },
  { title: t.groups, to: "/hardware/groups" },
];

export default function Hardware() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const query = useInventory();
  const { nodes = [], single = true } = query.data ?? {};
  const disks = nodes.flatMap((node) => node.disks);
  const hosts = new Set(nodes.map((node) => node.location)).size;
  const [used, total] = spaceOf(disks);
  // The other tabs report an outage through their own queries.
  const outdated = query.error && <StateUnknown error={query.error} />;
  const actions = query.data && (
    <>
      {may("ReplaceDisk") && (
        <Button variant="default" onClick={() => open((close) => <AddDisk single={single} onClose={close} />)}>
          {t.addDisk}
        </Button>
      )}
      {!single && may("CreateJoinToken") && (
        <Button leftSection={<Plus />} onClick={() => open((close) => <AddHost onClose={close} />)}>
          {t.addHost}
        </Button>
      )}
    </>
  );
  return (
    <Page
      title={t.hardware}
      description={query.data && t.summary(hosts, disks.length, bytes(total - used), bytes(total))}
      actions={actions}
      tabs={single ? undefined : TABS}
    >
      <Loaded query={{ ...query, error: query.data ? null : query.error }} height={320}>
        {(inventory) => (
          <>
            <Routes>
              <Route
                index
                element={
                  <>
                    <Repair />
                    <LostVolumes />
                    <Attention {...inventory} />
                    <Rebalance {...inventory} />
                    <Floor {...inventory} />
                  </>
                }
              />
              <Route
                path="nodes"
                element={
                  <>
                    {outdated}
                    <Nodes nodes={nodes} />
                  </>
                }
              />
              <Route path="groups" element={<Groups nodes={nodes} />} />
            </Routes>
            <Panel {...inventory} />
          </>
        )}
      </Loaded>
      {dialog}
    </Page>
  );
}
