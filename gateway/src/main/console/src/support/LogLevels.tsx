import { Button, NativeSelect, TextInput } from "@mantine/core";
import { ScrollText } from "lucide-react";
import { useState } from "react";
import { admin, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { Omissions } from "../audit/Omissions";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { DataTable } from "../ui/DataTable";
import { FormDialog, useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { act } from "../ui/notices";
import { Section } from "../ui/Page";
import { Name, Time } from "../ui/values";
import { t } from "./texts";

export function LogLevels() {
  const query = useAdmin("get", "/v1/log-levels");
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const actions = (
    <>
      {Boolean(query.data?.items.length) && (
        <Button variant="default" size="xs" onClick={() => act(() => admin.DELETE("/v1/log-levels"), t.levelsReset)}>
          {t.resetLevels}
        </Button>
      )}
      <Button variant="default" size="xs" onClick={() => open((close) => <LevelDialog onClose={close} />)}>
        {t.changeLevel}
      </Button>
    </>
  );
  return (
    <Section title={t.levels} description={t.levelsText} actions={may("SetLogLevel") && actions}>
      <Omissions omissions={query.data?.omissions ?? []} />
      <DataTable
        label={t.levels}
        rows={rowsOf(query, (list) => list.items)}
        rowKey={({ node, logger }) => `${node} ${logger}`}
        empty={<Empty icon={ScrollText} title={t.noLevels} text={t.noLevelsText} />}
        columns={[
          { title: t.logger, cell: ({ logger }) => <Name>{logger}</Name> },
          { title: t.node, cell: ({ node }) => <Name>{node}</Name> },
          { title: t.level, width: 90, cell: ({ level }) => level },
          { title: t.until, width: 150, wideOnly: true, cell: ({ until }) => <Time at={until} /> },
        ]}
      />
      {dialog}
    </Section>
  );
}

function LevelDialog({ onClose }: { onClose: () => void }) {
  const [body, setBody] = useState({ logger: "io.coffer", level: "debug", node: "", duration: "15min" });
  const field = (name: keyof typeof body) => ({
    value: body[name],
    onChange: (event: { target: { value: string } }) => setBody({ ...body, [name]: event.target.value }),
  });
  const { logger, level, node, duration } = body;
  return (
    <FormDialog
      title={t.changeLevel}
      submit={t.change}
      onClose={onClose}
      onSubmit={() => admin.POST("/v1/log-levels", { body })}
      command={shell("coffer admin log-level set", level, logger && ["--logger", logger], node && ["--node", node], [
        "--for",
        duration,
      ])}
    >
      <TextInput label={t.logger} data-autofocus {...field("logger")} />
      <NativeSelect label={t.level} data={["debug", "info", "warn", "error"]} {...field("level")} />
      <TextInput label={t.node} placeholder={t.allNodes} {...field("node")} />
      <NativeSelect label={t.duration} data={["5min", "15min", "1h", "1d"]} {...field("duration")} />
    </FormDialog>
  );
}
