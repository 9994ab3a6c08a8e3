import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Link } from "react-router";
import { admin, answer, type Schema } from "../../api/admin";
import { allItems } from "../../api/queries";
import { keptColumn } from "../../buckets/keptColumn";
import { bytes, count } from "../../language/format";
import { type Column, DataTable } from "../../ui/DataTable";
import { Loaded } from "../../ui/Loaded";
import { Section } from "../../ui/Page";
import { common } from "../../ui/texts";
import { address } from "../../ui/useParameter";
import { Name } from "../../ui/values";
import { Hint, known } from "../parts";
import { t } from "../texts";

type Bucket = Schema["BucketUsage"];
type Owner = { account: string } | { tenant: string };

const LARGEST = 5;

async function allBuckets(of: Owner, signal: AbortSignal): Promise<Bucket[]> {
  const buckets = await allItems((after) =>
    answer(admin.GET("/v1/usage", { params: { query: { ...of, after } }, signal })),
  );
  return buckets.sort((a, b) => b.bytes + b.keptBytes - a.bytes - a.keptBytes);
}

/** The totals of an account or a tenant, and its largest buckets. */
export function Usage({ of }: { of: Owner }) {
  const query = useQuery({ queryKey: ["usage", of], queryFn: ({ signal }) => allBuckets(of, signal) });
  const total = (figure: "bytes" | "objects" | "keptBytes") =>
    query.data?.reduce((sum, bucket) => sum + bucket[figure], 0) ?? 0;
  const ownerColumn: Column<Bucket> = { title: t.account, wideOnly: true, cell: (row) => <Name>{row.owner}</Name> };
  return (
    <Section
      title={t.usage}
      actions={
        <Button component={Link} to={address("/usage", of)} size="xs" variant="default">
          {common.usageReport}
        </Button>
      }
      description={query.data?.length ? t.usageTotal(bytes(total("bytes")), total("objects"), query.data.length) : ""}
    >
      <Loaded query={query} height={60}>
        {(buckets) =>
          buckets.length === 0 ? (
            <Hint>{t.noBuckets}</Hint>
          ) : (
            <DataTable
              label={t.usage}
              rows={known(buckets.slice(0, LARGEST))}
              rowKey={(row) => row.bucket}
              empty={null}
              columns={[
                {
                  title: buckets.length > LARGEST ? t.largestBuckets : t.bucket,
                  cell: (row) => <Name>{row.bucket}</Name>,
                },
                ...("tenant" in of ? [ownerColumn] : []),
                { title: t.objects, width: 140, alignRight: true, wideOnly: true, cell: (row) => count(row.objects) },
                { title: t.size, width: 110, alignRight: true, cell: (row) => bytes(row.bytes) },
                ...(total("keptBytes") ? [keptColumn] : []),
              ]}
            />
          )
        }
      </Loaded>
    </Section>
  );
}
