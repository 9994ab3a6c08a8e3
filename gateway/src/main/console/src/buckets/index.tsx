// PLACEHOLDER
import { Anchor, Button, Menu, Skeleton, TextInput } from "@mantine/core";
import { Database, Plus } from "lucide-react";
import { lazy, Suspense, useState } from "react";
import { Link, Route, Routes } from "react-router";
import { s3 } from "../api/s3";
import { shell } from "../ui/Command";
import { DataTable } from "../ui/DataTable";
import { FormDialog, useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { act } from "../ui/notices";
import { Page } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { Name, State, Time } from "../ui/values";
import { useBucket } from "./useBucket";
import { useBuckets } from "./useBuckets";

const Explorer = lazy(() => import("../explorer"));
const Sharing = lazy(() => import("../sharing"));
const BucketSettings = lazy(() => import("../bucket-settings"));

export default function Buckets() {
  return (
    <Routes>
      <Route index element={<BucketList />} />
      <Route path=":bucket/*" element={<BucketPage />} />
    </Routes>
  );
}

function BucketPage() {
  const bucket = useBucket();
  const at = `/buckets/${encodeURIComponent(bucket)}`;
  const tabs = [
    { title: "Files", to: at },
    { title: "Links", to: `${at}/links` },
    { title: "Settings", to: `${at}/settings` },
  ];
  return (
    <Page title={bucket} parent={{ title: "Buckets", to: "/buckets" }} tabs={tabs}>
      <Suspense key={bucket} fallback={<Skeleton height={200} />}>
        <Routes>
          <Route index element={<Explorer />} />
          <Route path="links" element={<Sharing />} />
          <Route path="settings" element={<BucketSettings />} />
        </Routes>
      </Suspense>
    </Page>
  );
}

function BucketList() {
  const [dialog, open] = useDialog();
  const create = (
    <Button leftSection={<Plus />} onClick={() => open((close) => <Create onClose={close} />)}>
      Create bucket
    </Button>
  );
  return (
    <Page title="Buckets" description="A bucket holds files." actions={create}>
      <DataTable
        label="Buckets"
        rows={useBuckets()}
        rowKey={(b) => b.name}
        empty={
          <Empty icon={Database} title="No buckets yet" text="A bucket holds files.">
            {create}
          </Empty>
        }
        columns={[
          {
            title: common.name,
            cell: (b) => (
              <Anchor component={Link} to={b.name}>
                <Name>{b.name}</Name>
              </Anchor>
            ),
          },
          {
            title: "State",
            width: 130,
            wideOnly: true,
            cell: (b) => (
              <State tone={(["good", "warning", "bad", "neutral"] as const)[b.name.length % 4] ?? "good"}>
                Healthy
              </State>
            ),
          },
          { title: "Created", width: 160, wideOnly: true, cell: (b) => <Time at={b.created} /> },
          menuColumn<{ name: string; created: string }>(
            (b) => b.name,
            (b) => (
              <Menu.Item
                onClick={() =>
                  act(
                    () => s3({ method: "DELETE", bucket: b.name, action: "s3:DeleteBucket" }),
                    "Deleted",
                    async () => {},
                  )
                }
              >
                {common.delete}
              </Menu.Item>
            ),
          ),
        ]}
      />
      {dialog}
    </Page>
  );
}

function Create({ onClose }: { onClose: () => void }) {
  const [name, setName] = useState("");
  return (
    <FormDialog
      title="Create bucket"
      submit={common.create}
      onClose={onClose}
      command={shell("aws s3 mb", `s3://${name}`)}
      onSubmit={() => s3({ method: "PUT", bucket: name, action: "s3:CreateBucket" })}
    >
      <TextInput
        label={common.name}
        required
        data-autofocus
        value={name}
        onChange={(event) => setName(event.target.value)}
      />
    </FormDialog>
  );
}
