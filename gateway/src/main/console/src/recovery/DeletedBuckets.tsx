import { Anchor } from "@mantine/core";
import { Link } from "react-router";
import type { Schema } from "../api/admin";
import type { Rows } from "../api/queries";
import { withoutTenant } from "../buckets/useBucket";
import { recoveryAddress } from "../buckets/useBuckets";
import { type Column, DataTable } from "../ui/DataTable";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { Name, Time } from "../ui/values";
import { t } from "./texts";

type Deleted = Schema["DeletedBucket"];

export default function DeletedBuckets({ rows }: { rows: Rows<Deleted> }) {
  const link = ({ bucket, name }: Deleted) => (
    <Anchor component={Link} to={recoveryAddress(withoutTenant(bucket))} fw={500}>
      <Name>{name}</Name>
    </Anchor>
  );
  const columns: Column<Deleted>[] = [
    { title: common.name, cell: link },

    { title: t.deleted, width: 140, wideOnly: true, cell: (row) => <Time at={row.deleted} /> },
    { title: t.expires, width: 140, cell: (row) => <Time at={row.keptUntil} /> },
  ];
  return (
    <Section title={t.deletedBuckets} description={t.deletedBucketsText}>
      <DataTable label={t.deletedBuckets} rows={rows} rowKey={(row) => row.bucket} columns={columns} empty={null} />
    </Section>
  );
}
