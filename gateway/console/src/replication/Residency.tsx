import { Menu, NativeSelect, Text, TextInput } from "@mantine/core";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { stateColumn, textColumn } from "../ui/columns";
import { FormDialog } from "../ui/Dialog";
import { ListSection } from "../ui/ListSection";
import { NamesInput } from "../ui/nameInputs";
import { menuColumn } from "../ui/RowMenu";
import { useDialog } from "../ui/useDialog";
import { useForm } from "../ui/useForm";
import { DialogButton } from "./parts";
import { t } from "./texts";

type Exit = Schema["ListedExit"];

const nameOf = ({ bucket, sites, destination }: Exit) => `${bucket || sites} → ${destination}`;

/** The allowances to replicate objects out of the sites of their policy, and the rules that lack one. */
export function Residency() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const query = useAdmin("get", "/v1/residency");
  const menu = menuColumn<Exit>(nameOf, (exit) =>
    exit.allowed ? (
      <Menu.Item color="red" onClick={() => open((close) => <Revoke exit={exit} onClose={close} />)}>
        {t.revoke}
      </Menu.Item>
    ) : (
      <Menu.Item onClick={() => open((close) => <Allow rule={exit} onClose={close} />)}>{t.allow}</Menu.Item>
    ),
  );
  const add = may("AllowLeavingSites") && (
    <DialogButton label={t.allowExit}>{(close) => <Allow onClose={close} />}</DialogButton>
  );
  return (
    <ListSection<Exit>
      title={t.residency}
      description={t.residencyText}
      actions={add}
      rows={rowsOf(query, ({ items }) => items)}
      rowKey={(exit) => `${exit.sites} ${nameOf(exit)}`}
      empty={t.noExits}
      columns={[
        textColumn(t.bucket, ({ bucket }) => bucket || t.allInSites),
        textColumn(t.sites, (row) => row.sites),
        textColumn(t.destination, (row) => row.destination),
        stateColumn(t.state, (row) => (row.allowed ? ["good", t.allowed] : ["warning", t.notAllowed]), {
          width: undefined,
        }),
        ...(may("AllowLeavingSites") ? [menu] : []),
      ]}
    >
      {dialog}
    </ListSection>
  );
}

function Allow({ rule, onClose }: { rule?: Exit; onClose: () => void }) {
  const form = useForm({ scope: "bucket", source: rule?.bucket ?? "", to: rule?.destination ?? "" });
  const { scope, source, to } = form.values;
  const ofBucket = scope === "bucket";
  const destination = to.trim();
  const body = ofBucket ? { destination, bucket: source.trim() } : { destination, sites: source.trim() };
  return (
    <FormDialog
      title={t.allowExit}
      submit={t.allow}
      onClose={onClose}
      onSubmit={() => admin.POST("/v1/residency/allow", { body })}
      command={shell("coffer admin residency allow", destination, [`--${scope}`, source.trim()])}
    >
      <NativeSelect
        label={t.appliesTo}
        data={[
          { value: "bucket", label: t.bucket },
          { value: "sites", label: t.allInSites },
        ]}
        {...form.text("scope")}
      />
      {ofBucket ? (
        <TextInput label={t.bucket} required data-autofocus {...form.text("source")} />
      ) : (
        <NamesInput label={t.sites} required {...form.value("source")} />
      )}
      <TextInput
        label={t.destination}
        description={ofBucket ? t.destinationHint : t.remoteHint}
        required
        {...form.text("to")}
      />
    </FormDialog>
  );
}

function Revoke({ exit, onClose }: { exit: Exit; onClose: () => void }) {
  const { bucket, sites, destination } = exit;
  const body = bucket ? { destination, bucket } : { destination, sites };
  return (
    <FormDialog
      title={`${t.revoke}: ${nameOf(exit)}`}
      submit={t.revoke}
      destructive
      onClose={onClose}
      onSubmit={() => admin.POST("/v1/residency/revoke", { body })}
      command={shell("coffer admin residency revoke", destination, bucket ? ["--bucket", bucket] : ["--sites", sites])}
    >
      <Text size="sm">{t.revokeText}</Text>
    </FormDialog>
  );
}
