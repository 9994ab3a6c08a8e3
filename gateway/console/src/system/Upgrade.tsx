import { Button, Checkbox, List, SimpleGrid, Text } from "@mantine/core";
import { Server } from "lucide-react";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { isSingle } from "../hardware/inventory";
import { sentence } from "../language/format";
import { useSession } from "../session/useSession";
import { Snippet, shell } from "../ui/Command";
import { sentenceColumn, stateColumn, textColumn } from "../ui/columns";
import { DataTable } from "../ui/DataTable";
import { FormDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { Prose } from "../ui/Prose";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { useForm } from "../ui/useForm";
import { Facts, State } from "../ui/values";
import { t } from "./texts";

export function Upgrade() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const upgrade = useAdmin("get", "/v1/upgrade", {}, { refetchInterval: 5000 });
  const release = useAdmin("get", "/v1/status").data?.version;
  const { data } = upgrade;
  const unfinished = data && !data.finished && may("FinishUpgrade");
  const ask = () => unfinished && open((close) => <Finish upgrade={data} onClose={close} />);
  useRequestedAction("finish", ask, !!data);
  const finish = unfinished && (
    <Button size="xs" onClick={ask}>
      {t.finishUpgrade}
    </Button>
  );
  return (
    <>
      <SimpleGrid cols={{ base: 1, md: 2 }}>
        <Section title={t.version} actions={finish}>
          <Loaded query={upgrade}>
            {({ finished, version, newest, waitsFor }) => (
              <>
                <div>
                  <State tone={finished ? "good" : "warning"}>{finished ? t.finished : t.unfinished}</State>
                </div>
                <Facts
                  facts={[
                    [t.release, release ?? "–"],
                    [t.clusterVersion, version],
                    !finished && [t.newestVersion, newest],
                  ]}
                />
                <Text size="sm" c="dimmed">
                  {finished ? t.finishedText : t.unfinishedText}
                </Text>
                <Remarks remarks={waitsFor} />
              </>
            )}
          </Loaded>
        </Section>
        <Check />
      </SimpleGrid>
      <Restarts />
      {data && !isSingle(data.nodes) && (
        <DataTable<Schema["UpgradedNode"]>
          label={t.nodes}
          rows={rowsOf(upgrade, (answer) => answer.nodes)}
          rowKey={(node) => node.node}
          empty={<Empty icon={Server} title={t.noNodes} />}
          columns={[
            textColumn(t.node, (node) => node.node),
            textColumn(t.role, (node) => node.role, { wideOnly: true }),
            stateColumn(t.state, ({ state }) => (state === "UP" ? ["good", t.up] : ["bad", t.down])),
            textColumn(t.knownVersions, (node) => node.knows),
          ]}
        />
      )}
      {dialog}
    </>
  );
}

function Remarks({ remarks }: { remarks: string[] }) {
  if (remarks.length === 0) return null;
  return (
    <List size="sm" spacing={4} className="wraps">
      {remarks.map((remark) => (
        <List.Item key={remark}>
          <Prose>{sentence(remark)}</Prose>
        </List.Item>
      ))}
    </List>
  );
}

function Check() {
  const check = useAdmin("get", "/v1/upgrade/check");
  const again = (
    <Button size="xs" variant="default" loading={check.isFetching} onClick={() => check.refetch()}>
      {t.checkAgain}
    </Button>
  );
  return (
    <Section title={t.beforeUpgrade} actions={again}>
      <Loaded query={check}>
        {({ ready, obstacles, warnings }) => (
          <>
            <div role="status">
              <State tone={ready ? "good" : "warning"}>{ready ? t.ready : t.notReady}</State>
            </div>
            <Remarks remarks={[...obstacles, ...warnings]} />
            <Text size="sm" c="dimmed">
              {t.checkText}
            </Text>
            <Snippet label={t.beforeUpgrade} text="coffer admin upgrade check" />
          </>
        )}
      </Loaded>
    </Section>
  );
}

function Restarts() {
  const restarts = useAdmin("get", "/v1/upgrade/restarts", {}, { refetchInterval: 5000 });
  return (
    <Section title={t.restarts} description={t.restartsText}>
      <DataTable<Schema["ListedRestart"]>
        label={t.restarts}
        rows={rowsOf(restarts, (answer) => answer.items)}
        rowKey={(row) => row.host}
        empty={<Empty icon={Server} title={t.noNodes} />}
        columns={[
          textColumn(t.host, (row) => row.host.split("/").at(-1)),
          stateColumn(
            t.restart,
            ({ restart }) =>
              restart === "NOW"
                ? ["good", t.restartNow]
                : ["warning", restart === "WAIT" ? t.restartWait : t.restartNever],
            { width: 170 },
          ),
          sentenceColumn(t.restartReasons, (row) => row.reasons.map(sentence).join(" "), { wideOnly: true }),
        ]}
      />
      <Snippet label={t.restarts} text="coffer admin upgrade next" />
    </Section>
  );
}

function Finish({ upgrade, onClose }: { upgrade: Schema["UpgradeStatus"]; onClose: () => void }) {
  const form = useForm({ ignoreAway: false });
  const { ignoreAway } = form.values;
  return (
    <FormDialog
      title={t.finishUpgrade}
      submit={t.finishUpgrade}
      destructive
      confirmWith={String(upgrade.newest)}
      onClose={onClose}
      command={shell("coffer admin upgrade finish", ignoreAway && "--ignore-away")}
      onSubmit={() => admin.POST("/v1/upgrade/finish", { body: { ignoreAway } })}
    >
      <Text size="sm">{t.finishText(upgrade.version, upgrade.newest)}</Text>
      {upgrade.nodes.some((node) => node.role === "dataserver" && node.state !== "UP") && (
        <Checkbox label={t.ignoreAway} description={t.ignoreAwayHint} {...form.flag("ignoreAway")} />
      )}
    </FormDialog>
  );
}
