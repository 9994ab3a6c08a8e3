import type { Schema } from "../api/admin";
import { bytes, count, duration } from "../language/format";
import { AsCommand } from "../ui/Command";
import { stateColumn, textColumn } from "../ui/columns";
import { ListSection } from "../ui/ListSection";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { Facts, State, Time, type Tone } from "../ui/values";
import { Warning } from "../ui/Warning";
import { t } from "./texts";

type Run = Schema["VerificationStatus"];
type Finding = Run["objects"][number];

/** Only a complete run that has checked something and skipped nothing is good news. */
function verdictOf({ state, counts, quick, disks }: Run): [Tone, string] {
  if (counts.lost || counts.inconsistent) return ["bad", t.damaged];
  if (counts.degraded) return ["warning", t.verdicts.DEGRADED];
  if (state === "RUNNING") return ["neutral", t.nothingYet];
  const skipped = counts.tiered || disks.some(({ kind }) => kind === "UNLISTED");
  if (state === "CANCELLED" || skipped) return ["warning", t.incomplete];
  if (!counts.versions && !counts.parts) return ["neutral", t.noObjects];
  return ["good", quick ? t.nothingMissing : t.intact];
}

const versionOf = ({ uploadId, versionId, removed }: Finding) =>
  uploadId ? t.upload : removed ? common.kept : versionId.replace(/^null$/, "");
/** A single node has an id in place of a name. */
const diskOf = ({ node, path, diskId }: Record<"node" | "path" | "diskId", string>) =>
  `${node}:${path || diskId}`.replace(/^[\da-f-]{36}:/, "");
const causeOf = ({ worstExtent: { problem, chunks } }: Finding) => problem || chunks.map(diskOf).join(", ");

export function Result({ run }: { run: Run }) {
  const { versions = 0, parts = 0, objectBytes = 0, tiered, remoteObjects } = run.counts;
  const [tone, verdict] = verdictOf(run);
  const notes = [
    run.quick && t.quickText,
    run.lateSeconds > 0 && t.late(duration(run.lateSeconds)),
    tiered && t.tiered(count(tiered)),
    remoteObjects && !run.readTiers && t.onlyEnds,
    run.truncated && t.truncated,
    ...run.disks.map((disk) => disk.kind !== "YOUNG" && `${diskOf(disk)}: ${t.disks[disk.kind]}`),
  ];
  return (
    <>
      <Section title={t.states[run.state]} actions={<State tone={tone}>{verdict}</State>}>
        <Facts
          facts={[
            [t.scope, run.bucket ? `${run.bucket}/${run.prefix}` : t.everything],
            [t.started, <Time key="started" at={run.started} />],
            [t.checked, `${count(versions + parts)} (${bytes(objectBytes)})`],
            ...Object.entries(t.verdicts).map(([name, label]): [string, string] => [
              label,
              count(run.counts[name.toLowerCase()] ?? 0),
            ]),
          ]}
        />
        {[...new Set(notes.filter(Boolean))].map((note) => (
          <Warning key={String(note)}>{note}</Warning>
        ))}
        <AsCommand command="coffer admin verification status" />
      </Section>
      {run.objects.length > 0 && (
        <ListSection<Finding>
          title={t.affected}
          description={t.affectedText}
          rows={{ items: run.objects, error: null, retry() {} }}
          rowKey={(row) => JSON.stringify(row)}
          empty={null}
          columns={[
            textColumn(t.object, (row) => `${row.bucket}/${row.key}`),
            textColumn(t.version, versionOf, { width: 170, wideOnly: true }),
            textColumn(t.cause, causeOf, { wideOnly: true }),
            stateColumn(t.state, (row) => [row.verdict === "DEGRADED" ? "warning" : "bad", t.verdicts[row.verdict]], {
              width: 170,
            }),
          ]}
        />
      )}
    </>
  );
}
