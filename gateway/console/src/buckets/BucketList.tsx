import { Button, Group, SegmentedControl, Skeleton, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { Plus, Search } from "lucide-react";
import { lazy, Suspense, useState } from "react";
import { useNavigate } from "react-router";
import { rowsOf } from "../api/queries";
import { BackupTargetButton } from "../keys/BackupTargetButton";
import type { RecoveryTask } from "../recovery/ChooseBucket";
import { usePermissions } from "../session/usePermissions";
import { useSession } from "../session/useSession";
import { Page } from "../ui/Page";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { useParameter } from "../ui/useParameter";
import { BucketTable } from "./BucketTable";
import { t } from "./texts";
import { bucketAddress, useBuckets, useDeletedBuckets } from "./useBuckets";

const AllBuckets = lazy(() => import("./AllBuckets"));
const ChooseBucket = lazy(() => import("../recovery/ChooseBucket"));
const CreateBucket = lazy(() => import("./CreateBucket"));
const DeletedBuckets = lazy(() => import("../recovery/DeletedBuckets"));
const Greeting = lazy(() => import("./Greeting"));
const OpenBucket = lazy(() => import("./OpenBucket"));

export function BucketList() {
  const navigate = useNavigate();
  const [dialog, open] = useDialog();
  const [view, setView] = useParameter("view");
  const [filter, setFilter] = useParameter("filter");
  const [settled] = useDebouncedValue(filter.trim(), 200);
  const oversees = useSession().may("GetUsage");
  const all = oversees && ["all", "misnamed"].includes(view);
  const can = usePermissions();
  const create = () =>
    open((close) => <CreateBucket onClose={close} onCreated={(name) => navigate(bucketAddress(name))} />);
  useRequestedAction("create", create);
  const choose = (task: RecoveryTask) => () => open((close) => <ChooseBucket task={task} onClose={close} />);
  useRequestedAction("restore", choose("restore"));
  useRequestedAction("undelete", choose("undelete"));
  useRequestedAction("window", choose("window"));
  const actions = (
    <>
      <BackupTargetButton />
      {can("s3:CreateBucket") && (
        <Button leftSection={<Plus />} onClick={create}>
          {t.createBucket}
        </Button>
      )}
    </>
  );
  return (
    <Page title={t.buckets} actions={actions}>
      <Group gap="xs" justify="space-between">
        <TextInput
          type="search"
          flex="1 1 140px"
          maw={360}
          leftSection={<Search />}
          aria-label={all ? t.filterByPrefix : t.filter}
          placeholder={all ? t.filterByPrefix : t.filter}
          value={filter}
          onChange={(event) => setFilter(event.target.value)}
        />
        <Button variant="default" mr="auto" onClick={() => open((close) => <OpenBucket onClose={close} />)}>
          {t.openByName}
        </Button>
        {oversees && (
          <SegmentedControl
            aria-label={t.owner}
            data={[
              { value: "", label: t.mine },
              { value: "all", label: t.all },
            ]}
            value={all ? "all" : ""}
            onChange={setView}
          />
        )}
      </Group>
      <Suspense fallback={<Skeleton height={168} />}>
        {all ? <AllBuckets prefix={settled} /> : <OwnBuckets contains={settled} />}
      </Suspense>
      <Suspense>{dialog}</Suspense>
    </Page>
  );
}

function OwnBuckets({ contains }: { contains: string }) {
  const rows = useBuckets({ contains, usage: true });
  const { sender, may } = useSession();
  const deleted = rowsOf(useDeletedBuckets(may("ListDeletedBuckets")), (items) =>
    items.filter(
      ({ owner, name }) => owner === sender.accountId && name.toLowerCase().includes(contains.toLowerCase()),
    ),
  );
  // The greeting outlasts its first step, which fills the list.
  const [greeting, setGreeting] = useState(false);
  const empty = rows.items?.length === 0 && !contains;
  if (empty && !greeting) setGreeting(true);
  const items = rows.items?.map((row) => ({ ...row, ownName: row.name }));
  return (
    <>
      {!empty && <BucketTable label={t.buckets} rows={{ ...rows, items }} empty={t.noMatch} />}
      <Suspense>{deleted.items?.length || deleted.error ? <DeletedBuckets rows={deleted} /> : null}</Suspense>
      <Suspense fallback={<Skeleton height={168} />}>{greeting && <Greeting bucket={rows.items?.[0]} />}</Suspense>
    </>
  );
}
