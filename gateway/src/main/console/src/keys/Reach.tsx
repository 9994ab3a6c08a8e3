import { Alert, NativeSelect, TagsInput, Text } from "@mantine/core";
import { TriangleAlert } from "lucide-react";
import { useAdmin } from "../api/admin";
import { useSession } from "../session/useSession";
import type { Column } from "../ui/DataTable";
import { State } from "../ui/values";
import { PROGRAMS } from "./ClientLines";
import { t } from "./texts";

export interface Reach {
  reach: string;
  buckets: string[];
}

const nameOf = (reach: string) => ({ ...t.reaches, ...PROGRAMS })[reach] ?? reach;
const hasPurpose = ({ reach }: Reach) => !["full", "operator", "custom"].includes(reach);

export const lacksBuckets = (value: Reach) => hasPurpose(value) && value.buckets.length === 0;
export const reachBody = (value: Reach) =>
  hasPurpose(value) ? { purpose: value.reach, buckets: value.buckets } : undefined;
export const reachOptions = (value: Reach) =>
  hasPurpose(value) && ["--purpose", value.reach, value.buckets.map((name) => ["--bucket", name])];

export const reachColumn = <T extends Reach>(): Column<T> => ({
  title: t.permissions,
  sortBy: ({ reach, buckets }) => `${nameOf(reach)} ${buckets}`,
  cell: ({ reach, buckets }) =>
    reach === "full" || reach === "operator" ? (
      <State tone="warning">{nameOf(reach)}</State>
    ) : (
      <div title={buckets.join(", ")}>
        <Text lh={1.2} truncate>
          {nameOf(reach)}
        </Text>
        <Text size="xs" c="dimmed" truncate>
          {buckets.join(", ")}
        </Text>
      </div>
    ),
});

export function ReachFields({
  account,
  value,
  onChange,
}: {
  account: string;
  value: Reach;
  onChange: (part: Partial<Reach>) => void;
}) {
  const { sender, may } = useSession();
  const own = [sender.account, sender.accountId].includes(account);
  const mine = useAdmin("get", "/v1/own-buckets", {}, { enabled: own });
  const theirs = useAdmin(
    "get",
    "/v1/buckets",
    { params: { query: { account } } },
    { enabled: !own && may("ListBuckets") },
  );
  const known = (own ? mine : theirs).data?.items.map(({ name }) => name.replace(/.*:/, ""));
  const unknown = value.buckets.filter((name) => known && !known.includes(name));
  const choices = (...reaches: string[]) => reaches.map((reach) => ({ value: reach, label: nameOf(reach) }));
  const hints: Record<string, string> = t.reachHints;
  return (
    <>
      <NativeSelect
        label={t.permissions}
        inputWrapperOrder={["label", "input", "description"]}
        description={hasPurpose(value) && (hints[value.reach] ?? t.programHint)}
        data={[
          ...(value.reach === "custom" ? choices("custom") : []),
          { group: t.chosenBuckets, items: choices("read", "write", "write-no-delete") },
          { group: t.backupPrograms, items: choices(...Object.keys(PROGRAMS)) },
          { group: t.noLimit, items: choices("full") },
        ]}
        value={value.reach}
        onChange={(event) => onChange({ reach: event.target.value })}
      />
      {hasPurpose(value) && (
        <TagsInput
          label={t.buckets}
          placeholder={t.chooseBucket}
          withAsterisk
          inputWrapperOrder={["label", "input", "description"]}
          description={unknown.length ? t.unknownBuckets(unknown.join(", ")) : t.bucketsHint}
          data={known}
          limit={50}
          comboboxProps={{ position: "bottom-start", width: "max-content", shadow: "md" }}
          value={value.buckets}
          onChange={(buckets) => onChange({ buckets })}
        />
      )}
      {value.reach === "full" && (
        <Alert color="yellow" icon={<TriangleAlert />}>
          {t.fullWarning}
        </Alert>
      )}
    </>
  );
}
