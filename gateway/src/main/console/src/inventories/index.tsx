import { Menu, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { ClipboardList } from "lucide-react";
import { admin, answer } from "../api/admin";
import { allItems, rowsOf } from "../api/queries";
import { count } from "../language/format";
import { useSession } from "../session/useSession";
import { DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { Page } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { Name, Time } from "../ui/values";
import { LIVE, order, type Report } from "./reports";
import { t } from "./texts";

export default function Inventories() {
  const { may } = useSession();
  const query = useQuery({
    queryKey: ["inventories"],
    queryFn: () => allItems((after) => answer(admin.GET("/v1/inventories", { params: { query: { after } } }))),
    ...LIVE,
  });
  const menu = menuColumn<Report>(
    ({ bucket, id }) => `${bucket}/${id}`,
    (report) => (
      <Menu.Item disabled={report.state === "disabled"} onClick={() => order(report)}>
        {t.run}
      </Menu.Item>
    ),
  );
  return (
    <Page title={t.inventories} description={t.pageText}>
      <DataTable
        label={t.inventories}
        rows={rowsOf(query, (items) => items)}
        rowKey={({ bucket, id }) => `${bucket}/${id}`}
        empty={<Empty icon={ClipboardList} title={t.none} />}
        columns={[
          { title: t.bucket, cell: ({ bucket }) => <Name>{bucket}</Name> },
          { title: common.name, cell: ({ id }) => <Name>{id}</Name> },
          { title: t.state, width: 130, cell: ({ state }) => t.states[state] ?? state },
          { title: t.lastReport, width: 140, wideOnly: true, cell: ({ lastReport }) => <Time at={lastReport} /> },
          { title: t.rows, width: 110, alignRight: true, wideOnly: true, cell: ({ rows }) => count(rows) },
          {
            title: t.failure,
            cell: ({ failure }) => (
              <Text size="sm" truncate title={failure}>
                {failure || "–"}
              </Text>
            ),
          },
          ...(may("RunInventory") ? [menu] : []),
        ]}
      />
    </Page>
  );
}
