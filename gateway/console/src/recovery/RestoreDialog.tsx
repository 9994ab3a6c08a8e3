import { Alert, Checkbox, Paper, Stack, Text, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { useNavigate } from "react-router";
import { admin } from "../api/admin";
import { formerName, withoutTenant } from "../buckets/useBucket";
import { recoveryAddress } from "../buckets/useBuckets";
import { bytes, exactTime } from "../language/format";
import { shell } from "../ui/Command";
import { Dialog, FormDialog } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { KeyInput } from "../ui/nameInputs";
import { Facts } from "../ui/values";
import { Keys, Outcome } from "./Outcome";
import { about } from "./queries";
import { type Order, type Plan, scopeOf, startRollback, usePlan, useRollback } from "./rollback";
import { t } from "./texts";

const TYPING_MILLIS = 400;
const EXAMPLES = 3;
const KINDS = [
  ["missing", "missing"],
  ["changed", "changed"],
  ["added", "added"],
  ["missingVersions", "missing-version"],
  ["altered", "altered"],
] as const;

interface Props {
  bucket: string;
  /** The dialog asks for a prefix if the order has neither that nor a key. */
  order: Order;
  undoes?: boolean;
  onClose: () => void;
}

/** Shows the plan of a rollback, and then its progress. An undo is another rollback, with its own plan. */
export function RestoreDialog(props: Props) {
  const navigate = useNavigate();
  const [undo, setUndo] = useState<Order>();
  const [startedIn, setStartedIn] = useState("");
  const onStarted = (plan: Plan) => {
    setUndo(undefined);
    if (!plan.undeletes) return setStartedIn(plan.exactName);
    // The address of the bucket is about to change, which would close this dialog.
    props.onClose();
    void navigate(recoveryAddress(props.bucket));
  };
  if (undo) return <PlanDialog {...props} bucket={startedIn} order={undo} undoes onStarted={onStarted} />;
  if (!startedIn) return <PlanDialog {...props} onStarted={onStarted} />;
  return <ProgressDialog bucket={startedIn} onUndo={setUndo} onClose={props.onClose} />;
}

function ProgressDialog(props: { bucket: string; onUndo: (order: Order) => void; onClose: () => void }) {
  return (
    <Dialog title={t.restore} size="lg" onClose={props.onClose}>
      <Loaded query={useRollback(props.bucket)}>
        {(status) => status && <Outcome status={status} onUndo={props.onUndo} />}
      </Loaded>
    </Dialog>
  );
}

function PlanDialog({ bucket, order: given, undoes, onStarted, onClose }: Props & { onStarted: (plan: Plan) => void }) {
  const [typed, setTyped] = useState(given);
  const [order] = useDebouncedValue(typed, TYPING_MILLIS);
  const query = usePlan(bucket, order);
  const plan = typed === order ? query.data : undefined;
  const asksScope = given.key === undefined && given.prefix === undefined;
  const { to, prefix, key, into, newDates, keepPublic } = typed;
  return (
    <FormDialog
      title={undoes ? t.undoRestore : t.restore}
      submit={undoes ? t.undoRestore : t.restore}
      size="lg"
      disabled={!plan || changesNothing(plan)}
      command={shell(
        "coffer admin bucket rollback",
        bucket,
        "--to",
        to,
        prefix && ["--prefix", prefix],
        key && ["--key", key],
        into && ["--into", into],
        newDates && "--new-dates",
        keepPublic && "--keep-public",
      )}
      onSubmit={async () => plan && startRollback(plan.exactName, order).then(() => onStarted(plan))}
      onDone={() => {}}
      onClose={onClose}
    >
      <Facts
        facts={[
          [t.scope, scopeOf(typed)],
          [t.moment, exactTime(to)],
        ]}
      />
      {asksScope && (
        <KeyInput
          bucket={withoutTenant(formerName(bucket))}
          label={t.prefix}
          description={t.prefixHint}
          value={prefix ?? ""}
          onChange={(prefix) => setTyped({ ...typed, prefix })}
        />
      )}
      {!undoes && (
        <TextInput
          label={t.newBucket}
          description={t.newBucketHint}
          value={into ?? ""}
          onChange={(event) => setTyped({ ...typed, into: event.target.value || undefined })}
        />
      )}
      <Checkbox
        label={t.newDates}
        description={t.newDatesHint}
        checked={!!newDates}
        onChange={(event) => setTyped({ ...typed, newDates: event.target.checked })}
      />
      <Loaded query={{ data: plan, error: query.error, refetch: query.refetch }}>
        {(shown) => <Changes plan={shown} copies={!!into} />}
      </Loaded>
      <KeepPublic
        plan={plan}
        checked={!!keepPublic}
        onChange={(checked) => setTyped({ ...typed, keepPublic: checked })}
      />
    </FormDialog>
  );
}

/** Shows the plan of an undeletion before it starts. */
export function UndeleteDialog({ bucket, onClose }: { bucket: string; onClose: () => void }) {
  const [keepPublic, setKeepPublic] = useState(false);
  const query = usePlan(bucket, { undelete: true, keepPublic });
  return (
    <FormDialog
      title={t.undelete}
      submit={t.undelete}
      size="lg"
      disabled={!query.data}
      command={shell("coffer admin bucket undelete", bucket, keepPublic && "--keep-public")}
      onSubmit={() => admin.POST("/v1/buckets/{bucket}/undelete", { ...about(bucket), body: { keepPublic } })}
      onClose={onClose}
    >
      <Text>{t.undeleteText(formerName(bucket))}</Text>
      <Loaded query={query}>{(plan) => <Changes plan={plan} copies={false} />}</Loaded>
      <KeepPublic plan={query.data} checked={keepPublic} onChange={setKeepPublic} />
    </FormDialog>
  );
}

function KeepPublic(props: { plan?: Plan; checked: boolean; onChange: (checked: boolean) => void }) {
  if (!props.checked && !props.plan?.blocksPublicAccess) return null;
  return (
    <Checkbox label={t.keepPublic} checked={props.checked} onChange={(event) => props.onChange(event.target.checked)} />
  );
}

const changesNothing = (plan: Plan) =>
  !plan.undeletes &&
  !plan.removesLaterVersions &&
  !plan.disabledRules.length &&
  KINDS.every(([field]) => plan[field] === 0);

function Changes({ plan, copies }: { plan: Plan; copies: boolean }) {
  if (changesNothing(plan))
    return (
      <Text role="status" fw={500}>
        {t.nothingToRestore}
      </Text>
    );
  return (
    <>
      <Paper withBorder p="sm" role="status" aria-label={t.plan}>
        <Stack gap="xs">
          {plan.undeletes && <Text fw={600}>{t.undeletes}</Text>}
          {KINDS.filter(([field]) => plan[field] > 0).map(([field, kind]) => (
            <div key={kind}>
              <Text fw={600} c={field === "added" ? "var(--mantine-color-red-text)" : undefined}>
                {t.planned[copies ? "copied" : field](plan[field])}
              </Text>
              <Keys keys={plan.examples.flatMap((one) => (one.kind === kind ? [one.key] : [])).slice(0, EXAMPLES)} />
            </div>
          ))}
          {plan.removesLaterVersions && <Text>{t.removesLaterVersions}</Text>}
          <Text c="dimmed">
            {t.plannedBytes(bytes(plan.restoredBytes))} {!copies && t.undoable}
          </Text>
        </Stack>
      </Paper>
      {plan.disabledRules.length > 0 && <Alert color="yellow">{t.disabledRules(plan.disabledRules.join(", "))}</Alert>}
      {plan.changedSettings.length > 0 && (
        <Alert color="yellow">
          {(plan.undeletes ? t.changedBeforeDeletion : t.changedSettings)(plan.changedSettings.join(", "))}{" "}
          {plan.undeletes && plan.changedSettings.includes("delivery") && t.linksReturn}
        </Alert>
      )}
      {plan.warning && <Alert color="yellow">{plan.warning}</Alert>}
      {plan.blocksPublicAccess && <Alert color="yellow">{t.blocksPublicAccess}</Alert>}
    </>
  );
}
