import { Text } from "@mantine/core";
import { ShieldCheck } from "lucide-react";
import { admin, answer, type Schema } from "../api/admin";
import { usePages } from "../api/queries";
import { type Column, DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { Name, Time } from "../ui/values";
import { t } from "./texts";

/** The keys of an account and of its users that are unused, old or overprivileged. */
export function KeyReport({ account }: { account: string }) {
  const rows = usePages(["key-report", account], (after, signal) =>
    answer(admin.GET("/v1/key-report", { params: { query: { account, after } }, signal })),
  );
  const columns: Column<Schema["ReportedKey"]>[] = [
    { title: common.name, cell: (key) => <Name>{key.name || key.accessKey}</Name> },
    { title: t.owner, cell: (key) => <Name>{key.user || key.account}</Name> },
    {
      title: t.findings,
      cell: ({ findings }) => {
        const text = findings.map((finding) => t.finding[finding]).join(", ");
        return (
          <Text inherit truncate title={text}>
            {text}
          </Text>
        );
      },
    },
    {
      title: t.lastUsed,
      width: 180,
      wideOnly: true,
      cell: (key) => (key.lastUsed ? <Time at={key.lastUsed} /> : t.never),
    },
  ];
  return (
    <Section title={t.review} description={t.reviewText}>
      <DataTable
        label={t.review}
        rows={rows}
        rowKey={(key) => key.accessKey}
        columns={columns}
        empty={<Empty icon={ShieldCheck} title={t.nothingToReview} />}
      />
    </Section>
  );
}
