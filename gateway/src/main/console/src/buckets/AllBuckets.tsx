import { Anchor, Menu } from "@mantine/core";
import { Database } from "lucide-react";
import { Link } from "react-router";
import { admin, answer, type Schema } from "../api/admin";
import { usePages } from "../api/queries";
import { bytes, count } from "../language/format";
import { LoadAndEditLimits } from "../limits/dialogs";
import { QUOTA } from "../limits/quota";
import { RATE_LIMIT } from "../limits/rate";
import { useSession } from "../session/useSession";
import { type Column, DataTable } from "../ui/DataTable";
import { useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { address } from "../ui/useParameter";
import { Name } from "../ui/values";
import DeleteBucket from "./DeleteBucket";
import { withKept } from "./keptColumn";
import { t } from "./texts";
import { formerName, withoutTenant } from "./useBucket";
import { bucketAddress, PAGE_WITH_USAGE, recoveryAddress } from "./useBuckets";

type Usage = Schema["BucketUsage"];

/** The buckets of all accounts that an operator or a tenant's administrator oversees. A role does not open their files. */
export default function AllBuckets({ prefix }: { prefix: string }) {
  const { sender, may } = useSession();
  const [dialog, open] = useDialog();
  const rows = usePages(["usage", prefix], (after, signal) =>
    answer(admin.GET("/v1/usage", { params: { query: { prefix, after, limit: PAGE_WITH_USAGE } }, signal })),
  );
  const recoveryOf = (bucket: string, ownerId: string) =>
    recoveryAddress(ownerId === sender.accountId ? withoutTenant(bucket) : bucket);
  const name = ({ bucket, ownerId, deleted }: Usage) =>
    deleted ? (
      <Anchor component={Link} to={recoveryOf(bucket, ownerId)} fw={500}>
        <Name>{formerName(bucket)}</Name>
      </Anchor>
    ) : ownerId === sender.accountId ? (
      <Anchor component={Link} to={bucketAddress(withoutTenant(bucket))} fw={500}>
        <Name>{bucket}</Name>
      </Anchor>
    ) : (
      <Name>{bucket}</Name>
    );
  const size = (row: Usage) => (
    <Anchor
      component={Link}
      to={address("/usage", { account: row.owner, bucket: row.bucket })}
      title={common.usageReport}
    >
      {row.deleted ? t.deleted : bytes(row.bytes)}
    </Anchor>
  );
  const columns: Column<Usage>[] = [
    { title: common.name, cell: name },
    { title: t.owner, cell: (row) => <Name>{row.owner || row.ownerId}</Name> },
    { title: t.size, width: 100, alignRight: true, cell: size },
    { title: t.objects, width: 120, alignRight: true, wideOnly: true, cell: (row) => count(row.objects) },
    { title: t.versions, width: 120, alignRight: true, wideOnly: true, cell: (row) => count(row.versions) },
    { title: t.protection, width: 120, wideOnly: true, cell: (row) => row.protection },
  ];
  const menu = menuColumn<Usage>(
    (row) => row.bucket,
    ({ bucket, ownerId, deleted, versions, deleteMarkers }) => (
      <>
        <Menu.Item component={Link} to={recoveryOf(bucket, ownerId)}>
          {t.recovery}
        </Menu.Item>
        {!deleted &&
          [QUOTA, RATE_LIMIT].map((family) => (
            <Menu.Item
              key={family.command}
              onClick={() =>
                open((close) => (
                  <LoadAndEditLimits family={family} holder={{ kind: "bucket", name: bucket }} onClose={close} />
                ))
              }
            >
              {family.texts.edit}
            </Menu.Item>
          ))}
        {!deleted && (
          <Menu.Item
            color="red"
            onClick={() =>
              open((close) => (
                <DeleteBucket name={bucket} filled={versions + deleteMarkers > 0} byRole onClose={close} />
              ))
            }
          >
            {common.delete}
          </Menu.Item>
        )}
      </>
    ),
  );
  return (
    <>
      <DataTable
        label={t.all}
        rows={rows}
        rowKey={(row) => row.bucket}
        columns={withKept(may("DeleteBucket") ? [...columns, menu] : columns, rows.items)}
        empty={<Empty icon={Database} title={prefix ? t.noMatch : t.none} />}
      />
      {dialog}
    </>
  );
}
