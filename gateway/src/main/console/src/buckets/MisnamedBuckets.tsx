import { Database } from "lucide-react";
import { admin, answer, type Schema } from "../api/admin";
import { usePages } from "../api/queries";
import { AsCommand } from "../ui/Command";
import { type Column, DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { common } from "../ui/texts";
import { Name } from "../ui/values";
import { t } from "./texts";

/** The buckets whose names break the rules that now apply to their owners. */
export default function MisnamedBuckets({ prefix }: { prefix: string }) {
  const rows = usePages(["misnamed", prefix], (after, signal) =>
    answer(admin.GET("/v1/buckets", { params: { query: { misnamed: true, prefix, after } }, signal })),
  );
  const columns: Column<Schema["ListedBucket"]>[] = [
    { title: common.name, cell: (row) => <Name>{row.name}</Name> },
    { title: t.owner, cell: (row) => <Name>{row.owner || row.ownerId}</Name> },
    { title: t.brokenRule, cell: (row) => row.brokenRule },
  ];
  return (
    <>
      <DataTable
        label={t.misnamed}
        rows={rows}
        rowKey={(row) => row.name}
        columns={columns}
        empty={<Empty icon={Database} title={prefix ? t.noMatch : t.noneMisnamed} />}
      />
      <AsCommand command="coffer admin bucket misnamed" />
    </>
  );
}
