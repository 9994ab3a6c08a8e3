import { Button, NativeSelect, TextInput } from "@mantine/core";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { Omissions } from "../audit/Omissions";
import { durationArgument } from "../language/durations";
import { useSession } from "../session/useSession";
import { DurationInput } from "../ui/amountInputs";
import { shell } from "../ui/Command";
import { sentenceColumn, textColumn, timeColumn } from "../ui/columns";
import { FormDialog } from "../ui/Dialog";
import { ListSection } from "../ui/ListSection";
import { act } from "../ui/notices";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { useForm } from "../ui/useForm";
import { t } from "./texts";

/** A node that has not answered keeps its levels. */
function requireAll({ omissions }: { omissions: Schema["Omission"][] }) {
  if (omissions.length > 0) throw new Error(t.notOnAll(omissions.map(({ node }) => node).join(", ")));
}

export function LogLevels() {
  const query = useAdmin("get", "/v1/log-levels");
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const change = () => open((close) => <LevelDialog onClose={close} />);
  useRequestedAction("log-level", () => may("SetLogLevel") && change());
  const actions = (
    <>
      {Boolean(query.data?.items.length) && (
        <Button
          variant="default"
          size="xs"
          onClick={() => act(() => answer(admin.DELETE("/v1/log-levels")).then(requireAll), t.levelsReset)}
        >
          {t.resetLevels}
        </Button>
      )}
      <Button variant="default" size="xs" onClick={change}>
        {t.changeLevel}
      </Button>
    </>
  );
  return (
    <ListSection<Schema["LogLevel"]>
      title={t.levels}
      description={t.levelsText}
      actions={may("SetLogLevel") && actions}
      rows={rowsOf(query, (list) => list.items)}
      rowKey={({ node, logger }) => `${node} ${logger}`}
      empty={`${t.noLevels}. ${t.noLevelsText}`}
      columns={[
        sentenceColumn(t.logger, (row) => row.logger),
        textColumn(t.node, (row) => row.node),
        textColumn(t.level, (row) => row.level, { width: 90 }),
        timeColumn(t.until, (row) => row.until, { width: 150 }),
      ]}
    >
      <Omissions omissions={query.data?.omissions ?? []} />
      {dialog}
    </ListSection>
  );
}

function LevelDialog({ onClose }: { onClose: () => void }) {
  const { values, text, set } = useForm({
    logger: "io.coffer",
    level: "debug",
    node: "",
    seconds: 900 as number | undefined,
  });
  const { logger, level, node, seconds } = values;
  const duration = durationArgument(seconds ?? 0);
  const body = { logger, level, node, duration };
  return (
    <FormDialog
      title={t.changeLevel}
      submit={t.change}
      onClose={onClose}
      onSubmit={() => answer(admin.POST("/v1/log-levels", { body })).then(requireAll)}
      command={shell("coffer admin log-level set", level, logger && ["--logger", logger], node && ["--node", node], [
        "--for",
        duration,
      ])}
    >
      <TextInput label={t.logger} data-autofocus {...text("logger")} />
      <NativeSelect label={t.level} data={["debug", "info", "warn", "error"]} {...text("level")} />
      <TextInput label={t.node} placeholder={t.allNodes} {...text("node")} />
      <DurationInput label={t.duration} required value={seconds} onChange={(seconds) => set({ seconds })} />
    </FormDialog>
  );
}
