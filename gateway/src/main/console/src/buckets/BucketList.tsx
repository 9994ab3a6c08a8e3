import { Anchor, Button, Group, Menu, Skeleton, Text, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { Database, Plus, Search } from "lucide-react";
import { lazy, Suspense, useState } from "react";
import { Link, useNavigate } from "react-router";
import { rowsOf } from "../api/queries";
import { bytes, count } from "../language/format";
import { useSession } from "../session/useSession";
import { type Column, DataTable } from "../ui/DataTable";
import { useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { Page } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useParameter } from "../ui/useParameter";
import { Name, State, Time } from "../ui/values";
import { withKept } from "./keptColumn";
import { t } from "./texts";
import { type Bucket, bucketAddress, useBuckets, useDeletedBuckets } from "./useBuckets";

const AllBuckets = lazy(() => import("./AllBuckets"));
const CreateBucket = lazy(() => import("./CreateBucket"));
const DeleteBucket = lazy(() => import("./DeleteBucket"));
const DeletedBuckets = lazy(() => import("../recovery/DeletedBuckets"));
const Greeting = lazy(() => import("./Greeting"));
const MisnamedBuckets = lazy(() => import("./MisnamedBuckets"));
const OpenBucket = lazy(() => import("./OpenBucket"));

export function BucketList() {
  const navigate = useNavigate();
  const [dialog, open] = useDialog();
  const [view, setView] = useParameter("view");
  const [filter, setFilter] = useParameter("filter");
  const [settled] = useDebouncedValue(filter.trim(), 200);
  const oversees = useSession().may("GetUsage");
  const misnamed = oversees && view === "misnamed";
  const all = misnamed || (oversees && view === "all");
  const create = () =>
    open((close) => <CreateBucket onClose={close} onCreated={(name) => navigate(bucketAddress(name))} />);
  const actions = (
    <>
      <Button variant="default" onClick={() => open((close) => <OpenBucket onClose={close} />)}>
        {t.openByName}
      </Button>
      <Button leftSection={<Plus />} onClick={create}>
        {t.createBucket}
      </Button>
    </>
  );
  const choice = (title: string, value: string, chosen: boolean) => (
    <Button
      variant="default"
      bg={chosen ? undefined : "transparent"}
      c={chosen ? undefined : "dimmed"}
      aria-pressed={chosen}
      onClick={() => setView(value)}
    >
      {title}
    </Button>
  );
  return (
    <Page title={t.buckets} actions={actions}>
      <Group gap="xs" justify="space-between">
        <TextInput
          type="search"
          flex="0 1 360px"
          leftSection={<Search />}
          aria-label={all ? t.filterByPrefix : t.filter}
          placeholder={all ? t.filterByPrefix : t.filter}
          value={filter}
          onChange={(event) => setFilter(event.target.value)}
        />
        {oversees && (
          <Button.Group>
            {choice(t.mine, "", !all)}
            {choice(t.all, "all", all && !misnamed)}
            {choice(t.misnamed, "misnamed", misnamed)}
          </Button.Group>
        )}
      </Group>
      <Suspense fallback={<Skeleton height={168} />}>
        {misnamed ? (
          <MisnamedBuckets prefix={settled} />
        ) : all ? (
          <AllBuckets prefix={settled} />
        ) : (
          <OwnBuckets contains={settled} />
        )}
      </Suspense>
      <Suspense>{dialog}</Suspense>
    </Page>
  );
}

const known = (value: number | null, format: (value: number) => string) => (value === null ? "–" : format(value));

const columns: Column<Bucket>[] = [
  { title: common.name, cell: (bucket) => <BucketName bucket={bucket} /> },
  { title: t.size, width: 100, alignRight: true, cell: (bucket) => known(bucket.bytes, bytes) },
  { title: t.objects, width: 120, alignRight: true, wideOnly: true, cell: (bucket) => known(bucket.objects, count) },
  { title: t.region, width: 120, wideOnly: true, cell: (bucket) => bucket.region },
  { title: t.protection, width: 120, wideOnly: true, cell: (bucket) => bucket.protection },
  { title: t.created, width: 140, wideOnly: true, cell: (bucket) => <Time at={bucket.created} /> },
];

function BucketName({ bucket: { name, prefixes, deleting } }: { bucket: Bucket }) {
  const [prefix] = prefixes;
  return (
    <Group gap="xs" wrap="nowrap">
      <Anchor component={Link} to={bucketAddress(name, prefix)} fw={500} miw={0} display="flex">
        <Name>{name}</Name>
      </Anchor>
      {prefix && (
        <Text c="dimmed" truncate flex={1}>
          {prefixes.join(", ")}
        </Text>
      )}
      {deleting && <State tone="neutral">{t.deleting}</State>}
    </Group>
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
  const [dialog, open] = useDialog();
  // The greeting outlasts its first step, which fills the list.
  const [greeting, setGreeting] = useState(false);
  const empty = rows.items?.length === 0 && !contains;
  if (empty && !greeting) setGreeting(true);
  const menu = menuColumn<Bucket>(
    (bucket) => bucket.name,
    ({ name, objects }) => (
      <>
        <Menu.Item component={Link} to={`${bucketAddress(name)}/settings`}>
          {t.settings}
        </Menu.Item>
        <Menu.Item
          color="red"
          onClick={() => open((close) => <DeleteBucket name={name} filled={Boolean(objects)} onClose={close} />)}
        >
          {common.delete}
        </Menu.Item>
      </>
    ),
  );
  return (
    <>
      {!empty && (
        <DataTable
          label={t.buckets}
          rows={rows}
          rowKey={(bucket) => bucket.name}
          columns={withKept([...columns, menu], rows.items)}
          empty={<Empty icon={Database} title={t.noMatch} />}
        />
      )}
      <Suspense>{deleted.items?.length || deleted.error ? <DeletedBuckets rows={deleted} /> : null}</Suspense>
      <Suspense fallback={<Skeleton height={168} />}>{greeting && <Greeting bucket={rows.items?.[0]} />}</Suspense>
      <Suspense>{dialog}</Suspense>
    </>
  );
}
