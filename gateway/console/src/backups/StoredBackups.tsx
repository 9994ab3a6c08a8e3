import { Button } from "@mantine/core";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { sentence } from "../language/format";
import { useSession } from "../session/useSession";
import { AsCommand, shell } from "../ui/Command";
import { bytesColumn, stateColumn, textColumn, timeColumn } from "../ui/columns";
import { ListSection } from "../ui/ListSection";
import { act } from "../ui/notices";
import { common } from "../ui/texts";
import { Warning } from "../ui/Warning";
import { isBucket } from "./target";
import { t } from "./texts";

const TONES = {
  STORED: "neutral",
  VERIFYING: "neutral",
  VERIFIED: "good",
  UNCHECKED: "warning",
  DAMAGED: "bad",
} as const;

const isVerifying = (list?: Schema["StoredBackups"]) => list?.items.some(({ state }) => state === "VERIFYING");
const pauseAfter = (list?: Schema["StoredBackups"]) => (list?.reading || isVerifying(list) ? 1000 : 5000);
const verify = (backup: string) =>
  act(() => admin.POST("/v1/backups/{backup}/verify", { params: { path: { backup } } }));

export function StoredBackups({ schedule }: { schedule?: Schema["ListedSchedule"] }) {
  const { may } = useSession();
  const query = useAdmin("get", "/v1/backups", {}, { refetchInterval: ({ state }) => pauseAfter(state.data) });
  const data = query.data?.reading && query.data.items.length === 0 ? undefined : query.data;
  const location = schedule?.location ?? data?.location ?? "";
  const key = schedule?.encrypted === false ? "--unencrypted" : ["--key-file", "/etc/coffer/backup.key"];
  const command = (verb: string) =>
    shell("coffer admin backup", verb, location || "LOCATION", isBucket({ location }) && ["--endpoint", "URL"], key);
  const button = ({ id }: { id: string }) =>
    may("VerifyBackup") && (
      <Button
        size="compact-xs"
        variant="default"
        aria-label={`${t.verify}: ${id}`}
        disabled={isVerifying(data)}
        onClick={() => verify(id)}
      >
        {t.verify}
      </Button>
    );
  return (
    <ListSection<Schema["StoredBackup"]>
      title={t.stored}
      description={location ? `${location}: ${t.storedText}` : t.storedText}
      rows={rowsOf({ ...query, data }, ({ items }) => items)}
      rowKey={({ id }) => id}
      empty={data?.problem ? (schedule ? t.unreadable : t.secretsForgotten) : t.noBackup}
      columns={[
        timeColumn(t.begun, (row) => row.time, { width: undefined, wideOnly: false }),
        textColumn(t.id, (row) => row.id, { wideOnly: true }),
        bytesColumn(t.size, (row) => row.bytes || null, { wideOnly: true }),
        timeColumn(t.lastVerified, (row) => row.lastVerified),
        stateColumn(t.state, ({ state }) => [TONES[state], t.states[state]]),
        { title: common.actions, header: null, width: 80, alignRight: true, cell: button },
      ]}
    >
      {(schedule || data?.problem) && <AsCommand command={["list", "verify"].map(command)} />}
      {data?.problem && <Warning>{sentence(data.problem)}</Warning>}
      {data?.items.map(({ id, problem }) => problem && <Warning key={id}>{sentence(problem)}</Warning>)}
    </ListSection>
  );
}
