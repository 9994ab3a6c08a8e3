import { Button } from "@mantine/core";
import { BellOff } from "lucide-react";
import { useState } from "react";
import { admin, answer, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { Omissions } from "../audit/Omissions";
import { useSession } from "../session/useSession";
import { DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { act } from "../ui/notices";
import { Section } from "../ui/Page";
import { Name, Time } from "../ui/values";
import { t } from "./texts";

async function sendTest() {
  const { items } = await answer(admin.POST("/v1/alarm-destinations/test"));
  const failures = items.filter(({ failure }) => failure).map((item) => `${item.destination}: ${item.failure}`);
  if (failures.length > 0) throw new Error(failures.join("; "));
}

export function Destinations() {
  const query = useAdmin("get", "/v1/alarm-destinations");
  const { may } = useSession();
  const [busy, setBusy] = useState(false);
  const test = () => {
    setBusy(true);
    void act(sendTest, t.testSent).finally(() => setBusy(false));
  };
  const actions = may("TestAlarmDestinations") && Boolean(query.data?.items.length) && (
    <Button variant="default" size="xs" loading={busy} onClick={test}>
      {t.sendTest}
    </Button>
  );
  return (
    <Section title={t.destinations} description={t.destinationsText} actions={actions}>
      <Omissions omissions={query.data?.omissions ?? []} />
      <DataTable
        label={t.destinations}
        rows={rowsOf(query, (list) => list.items)}
        rowKey={({ node, destination }) => `${node} ${destination}`}
        empty={<Empty icon={BellOff} title={t.noDestinations} text={t.noDestinationsText} />}
        columns={[
          { title: t.destination, cell: ({ destination, address }) => <Name>{`${destination}: ${address}`}</Name> },
          { title: t.node, wideOnly: true, cell: ({ node }) => <Name>{node}</Name> },
          { title: t.lastSent, width: 150, wideOnly: true, cell: ({ lastSent }) => <Time at={lastSent || null} /> },
          { title: t.failure, cell: ({ failure }) => <Name>{failure || "–"}</Name> },
        ]}
      />
    </Section>
  );
}
