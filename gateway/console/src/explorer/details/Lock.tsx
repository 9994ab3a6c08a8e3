import { Checkbox, NativeSelect, Radio, SimpleGrid, Stack, Switch } from "@mantine/core";
import { useState } from "react";
import { isRefusal } from "../../api/http";
import { type Condition, NONE, type Revised, revisionOf } from "../../api/revisions";
import { rootOf, s3 } from "../../api/s3";
import { child, text, toXml } from "../../api/xml";
import { exactTime } from "../../language/format";
import { CountInput } from "../../ui/amountInputs";
import { shell } from "../../ui/Command";
import { act, showFailure } from "../../ui/notices";
import { RevisedDialog } from "../../ui/RevisedDialog";
import { common } from "../../ui/texts";
import { MomentInput } from "../../ui/timeInputs";
import { Facts } from "../../ui/values";
import { type Place, useHasObjectLock } from "../store/objects";
import { t } from "../texts";
import { awsTarget, Part, type PartProps } from "./Part";

export const BYPASS = { "x-amz-bypass-governance-retention": "true" };

/** The duration of an event hold. */
interface Duration {
  length: number;
  unit: string;
}

interface Retention {
  mode: string;
  until: number;
  eventHold: Duration | undefined;
}

function eventHoldOf(headers: Headers): Duration | undefined {
  const days = headers.get("x-amz-object-lock-event-hold-duration-days");
  const years = headers.get("x-amz-object-lock-event-hold-duration-years");
  return days || years ? { length: Number(days ?? years), unit: days ? "Days" : "Years" } : undefined;
}

/** A person who may not read the retention replaces it unseen. */
async function readRetention({ bucket, key, versionId }: Place): Promise<Revised<Retention | undefined>> {
  const query = { retention: "", versionId };
  const call = { method: "GET", bucket, key, query, action: "s3:GetObjectRetention" } as const;
  try {
    const response = await s3(call);
    const root = await rootOf(response, call);
    const until = Date.parse(text(root, "RetainUntilDate"));
    const duration = child(root, "EventHoldDuration")?.firstElementChild;
    const eventHold = duration ? { length: Number(duration.textContent), unit: duration.localName } : undefined;
    const document = until > Date.now() ? { mode: text(root, "Mode"), until, eventHold } : undefined;
    return { document, revision: revisionOf(response) };
  } catch (error) {
    if (isRefusal(error, "NoSuchObjectLockConfiguration")) return { document: undefined, revision: NONE };
    if (isRefusal(error, "AccessDenied")) return { document: undefined };
    throw error;
  }
}

/** In the shape in which the form sends it. */
const asDocument = ({ mode, until, eventHold }: Retention) => ({
  Mode: mode,
  RetainUntilDate: new Date(until).toISOString(),
  EventHoldDuration: eventHold && { [eventHold.unit]: eventHold.length },
});

function describe({ mode, until, eventHold }: Retention): string {
  const name = mode === "COMPLIANCE" ? t.compliance : t.governance;
  return eventHold
    ? t.heldFor(name, eventHold.length, eventHold.unit === "Years")
    : t.retainedUntil(name, exactTime(until));
}

/** The retention and the legal hold of the current version. */
export function Lock({ place, file, open, can }: PartProps) {
  const lockable = useHasObjectLock(place.bucket);
  const mode = file.headers.get("x-amz-object-lock-mode");
  const until = Date.parse(file.headers.get("x-amz-object-lock-retain-until-date") ?? "");
  const hold = file.headers.get("x-amz-object-lock-legal-hold");
  if (!lockable && !mode && !hold) return null;
  const version = { ...place, versionId: file.versionId };
  const retention = mode && until > Date.now() ? { mode, until, eventHold: eventHoldOf(file.headers) } : undefined;
  const held = hold === "ON";
  const setHold = (on: boolean) =>
    s3({
      method: "PUT",
      ...place,
      query: { "legal-hold": "", versionId: file.versionId },
      body: toXml("LegalHold", { Status: on ? "ON" : "OFF" }),
      action: "s3:PutObjectLegalHold",
    });
  const toggle = () =>
    act(
      () => setHold(!held),
      held ? t.holdReleased : t.holdSet,
      () => setHold(held),
    );
  const edit = () =>
    readRetention(version).then(
      (stored) => open((close) => <RetentionDialog version={version} can={can} stored={stored} onClose={close} />),
      showFailure,
    );
  return (
    <Part title={t.lock} edit={can("s3:PutObjectRetention") && [t.editRetention, edit]}>
      <Facts
        facts={[
          [t.retention, retention ? describe(retention) : can("s3:GetObjectRetention") ? t.none : common.withheld],
        ]}
      />
      <Switch label={t.legalHold} checked={held} disabled={!can("s3:PutObjectLegalHold")} onChange={toggle} />
    </Part>
  );
}

interface DialogProps {
  version: Place;
  stored: Revised<Retention | undefined>;
  can: PartProps["can"];
  onClose: () => void;
}

function RetentionDialog({ version, stored, can, onClose }: DialogProps) {
  const before = stored.document;
  const [mode, setMode] = useState(before?.mode ?? "GOVERNANCE");
  const [typed, setTyped] = useState<string>();
  const [bypass, setBypass] = useState(false);
  const [held, setHeld] = useState(before?.eventHold !== undefined);
  const [duration, setDuration] = useState(before?.eventHold ?? { length: 30, unit: "Days" });
  const releases = before?.eventHold !== undefined && !held;
  // With a hold, the date is an optional minimum, and the store keeps the one that it has.
  const optional = held || releases;
  const until = typed === undefined && !optional ? (before?.until ?? Number.NaN) : new Date(typed ?? "").getTime();
  const known = !Number.isNaN(until);
  const wanted = {
    Mode: mode,
    RetainUntilDate: known ? new Date(until).toISOString() : undefined,
    EventHold: held ? "ON" : releases ? "OFF" : undefined,
    EventHoldDuration: held ? { [duration.unit]: duration.length } : undefined,
  };
  const retention = mode === "NONE" ? {} : wanted;
  const final = before && (before.mode === "COMPLIANCE" || !can("s3:BypassGovernanceRetention"));
  const earliest = final ? before.until : Date.now();
  const { bucket, key, versionId } = version;
  const save = (condition: Condition) =>
    s3({
      method: "PUT",
      bucket,
      key,
      query: { retention: "", versionId },
      headers: { ...condition, ...(bypass && BYPASS) },
      body: toXml("Retention", retention),
      action: bypass ? "s3:BypassGovernanceRetention" : "s3:PutObjectRetention",
    });
  return (
    <RevisedDialog
      title={t.editRetention}
      submit={common.save}
      confirmWith={mode === "COMPLIANCE" ? "COMPLIANCE" : undefined}
      command={shell(
        "aws s3api put-object-retention",
        awsTarget(version),
        ["--retention", JSON.stringify(retention)],
        bypass && "--bypass-governance-retention",
      )}
      revision={stored.revision}
      read={() => readRetention(version)}
      show={asDocument}
      mine={retention}
      onSubmit={save}
      onClose={onClose}
    >
      <Radio.Group aria-label={t.retention} value={mode} onChange={setMode}>
        <Stack gap="xs">
          {before && <Radio value="NONE" label={t.none} disabled={final} />}
          <Radio
            value="GOVERNANCE"
            label={t.governance}
            description={t.governanceText}
            disabled={final && mode !== "GOVERNANCE"}
          />
          <Radio
            value="COMPLIANCE"
            label={t.compliance}
            description={t.complianceText}
            disabled={final && mode !== "COMPLIANCE"}
          />
        </Stack>
      </Radio.Group>
      {mode !== "NONE" && (
        <Checkbox
          label={t.eventHold}
          description={releases ? t.releasesHold : t.eventHoldText}
          checked={held}
          onChange={() => setHeld(!held)}
        />
      )}
      {mode !== "NONE" && held && (
        <SimpleGrid cols={2}>
          <CountInput
            label={t.afterRelease}
            required
            value={duration.length || undefined}
            onChange={(length = 0) => setDuration({ ...duration, length })}
          />
          <NativeSelect
            label={t.unit}
            data={[
              { value: "Days", label: t.unitDays },
              { value: "Years", label: t.unitYears },
            ]}
            value={duration.unit}
            onChange={(event) => setDuration({ ...duration, unit: event.target.value })}
          />
        </SimpleGrid>
      )}
      {mode !== "NONE" && (
        <MomentInput
          label={optional ? t.atLeastUntil : t.retainUntil}
          required={!optional}
          data-autofocus
          error={until < earliest && t.notBefore(exactTime(earliest))}
          value={typed ?? wanted.RetainUntilDate ?? ""}
          onChange={setTyped}
        />
      )}
      {before && !final && (
        <Checkbox label={t.bypass} description={t.bypassText} checked={bypass} onChange={() => setBypass(!bypass)} />
      )}
    </RevisedDialog>
  );
}
