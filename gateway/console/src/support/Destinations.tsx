import { Button } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { Omissions } from "../audit/Omissions";
import { useSession } from "../session/useSession";
import { isFixed, SettingsDialog, subjectOf } from "../system/SettingsDialog";
import { useSectionTask } from "../system/useSectionTask";
import { sentenceColumn, textColumn, timeColumn } from "../ui/columns";
import { ListSection } from "../ui/ListSection";
import { act } from "../ui/notices";
import { useDialog } from "../ui/useDialog";
import { t } from "./texts";

async function sendTest() {
  const { items } = await answer(admin.POST("/v1/alarm-destinations/test"));
  const failures = items.filter(({ failure }) => failure).map((item) => `${item.destination}: ${item.failure}`);
  if (failures.length > 0) throw new Error(failures.join("; "));
}

export function Destinations() {
  const query = useAdmin("get", "/v1/alarm-destinations");
  const sections = useAdmin("get", "/v1/config/sections").data?.items ?? [];
  const [dialog, open] = useDialog();
  useSectionTask("webhook", "alarms.webhook", open);
  useSectionTask("email", "alarms.email", open);
  const { may } = useSession();
  const [busy, setBusy] = useState(false);
  const test = () => {
    setBusy(true);
    void act(sendTest, t.testSent).finally(() => setBusy(false));
  };
  const actions = (
    <>
      {sections
        .filter((section) => may("ChangeConfig") && section.name.startsWith("alarms.") && !isFixed(section))
        .map((section) => (
          <Button
            key={section.name}
            variant="default"
            size="xs"
            onClick={() => open((close) => <SettingsDialog section={section} onClose={close} />)}
          >
            {subjectOf(section)}
          </Button>
        ))}
      {may("TestAlarmDestinations") && Boolean(query.data?.items.length) && (
        <Button variant="default" size="xs" loading={busy} onClick={test}>
          {t.sendTest}
        </Button>
      )}
    </>
  );
  return (
    <ListSection<Schema["AlarmDestination"]>
      title={t.destinations}
      description={t.destinationsText}
      actions={actions}
      rows={rowsOf(query, (list) => list.items)}
      rowKey={({ node, destination }) => `${node} ${destination}`}
      empty={t.noDestinations}
      columns={[
        sentenceColumn(t.destination, ({ destination, address }) => `${destination}: ${address}`),
        textColumn(t.node, (row) => row.node),
        timeColumn(t.lastSent, (row) => row.lastSent, { width: 150 }),
        sentenceColumn(t.failure, (row) => row.failure, { wideOnly: true }),
      ]}
    >
      <Omissions omissions={query.data?.omissions ?? []} />
      {dialog}
    </ListSection>
  );
}
