import { Button } from "@mantine/core";
import { Plus } from "lucide-react";
import { Route, Routes, useNavigate } from "react-router";

import { bytes } from "../language/format";
import { Verdict } from "../overview/Verdict";
import { useSession } from "../session/useSession";
import { Dialog } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { Page } from "../ui/Page";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { address } from "../ui/useParameter";
import { AddHost } from "./AddHost";
import { AddDisk } from "./diskDialogs";
import { Floor } from "./Floor";
import { Groups } from "./Groups";
import "./hardware.css";
import { type Inventory, useInventory } from "./inventory";
import { LostVolumes } from "./LostVolumes";
import { HostList, SharedAddresses, Tokens } from "./lists";
import { Panel } from "./Panel";
import { Rebalance } from "./Rebalance";
import { Repair } from "./Repair";
import { t } from "./texts";

const TABS = [
  { title: t.hosts, to: "/hardware" },
  { title: t.hostList, to: "/hardware/nodes" },
  { title: t.groups, to: "/hardware/groups" },
];

export default function Hardware() {
  const query = useInventory();
  const { data } = query;
  const space = data?.capacity;
  return (
    <Page
      title={t.hardware}
      description={
        space &&
        t.summary(
          data.hosts.length,
          data.disks.length,
          bytes(space.dataBytes),
          bytes(space.freeBytes),
          bytes(space.totalBytes),
        )
      }
      actions={data && <Additions {...data} />}
      tabs={data && !data.single ? TABS : undefined}
    >
      <Verdict page="/hardware" />
      <Loaded query={{ ...query, error: data ? null : query.error }} height={320}>
        {(inventory) => (
          <Routes>
            <Route
              index
              element={
                <>
                  <Repair />
                  <LostVolumes />
                  <Floor {...inventory} />
                  <Rebalance {...inventory} />
                </>
              }
            />
            <Route
              path="nodes"
              element={
                <>
                  <HostList {...inventory} />
                  <SharedAddresses />
                  <Tokens />
                </>
              }
            />
            <Route path="groups" element={<Groups {...inventory} />} />
          </Routes>
        )}
      </Loaded>
      {data && <Panel {...data} />}
    </Page>
  );
}

function Additions({ nodes, disks, single }: Inventory) {
  const navigate = useNavigate();
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const addHost = () =>
    open((close) =>
      single ? (
        <Dialog title={t.addHost} onClose={close}>
          {t.singleTakesNoHost}
        </Dialog>
      ) : (
        <AddHost nodes={nodes} onClose={close} />
      ),
    );
  useRequestedAction("add-host", () => may("CreateJoinToken") && addHost());
  const addDisk = () => open((close) => <AddDisk single={single} onClose={close} />);
  useRequestedAction("add-disk", () => may("ReplaceDisk") && addDisk());
  useRequestedAction("replace-disk", () => {
    const [failed, another] = disks.filter((disk) => disk.state === "FAILED" && disk.path);
    if (failed && !another) navigate(address("/hardware", { disk: failed.diskId, do: "replace" }), { replace: true });
    else
      open((close) => (
        <Dialog title={t.replaceDisk} onClose={close}>
          {t.chooseDisk}
        </Dialog>
      ));
  });
  return (
    <>
      {may("ReplaceDisk") && (
        <Button variant="default" onClick={addDisk}>
          {t.addDisk}
        </Button>
      )}
      {!single && may("CreateJoinToken") && (
        <Button leftSection={<Plus />} onClick={addHost}>
          {t.addHost}
        </Button>
      )}
      {dialog}
    </>
  );
}
