import { Button, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Link } from "react-router";
import { admin, answer, type Schema } from "../api/admin";
import { rowsOf } from "../api/queries";
import { bytes, duration } from "../language/format";
import { numberColumn, stateColumn, textColumn } from "../ui/columns";
import { ListSection } from "../ui/ListSection";
import { Prose } from "../ui/Prose";
import { Warning } from "../ui/Warning";
import { t } from "./texts";

/** A page covers a range of all buckets, so it may be empty. */
async function allTargets() {
  const targets: Schema["ListedTarget"][] = [];
  let after: string | undefined;
  do {
    const page = await answer(admin.GET("/v1/backup-targets", { params: { query: { after, limit: 1000 } } }));
    targets.push(...page.items);
    after = page.next ?? undefined;
  } while (after);
  return targets;
}

export function BackupTargets() {
  const query = useQuery({ queryKey: ["get", "/v1/backup-targets"], queryFn: allTargets });
  if (!query.data?.length && !query.error) return null;
  const { columns, none } = t.target;
  const span = { format: (seconds: number) => (seconds ? duration(seconds) : none), wideOnly: true };
  const unfit = query.data?.filter(({ faults }) => faults.length > 0) ?? [];
  return (
    <ListSection<Schema["ListedTarget"]>
      title={t.target.title}
      rows={rowsOf(query, (targets) => targets)}
      rowKey={({ bucket }) => bucket}
      empty={none}
      columns={[
        textColumn(columns.bucket, (target) => target.bucket),
        textColumn(columns.program, (target) => target.program, { width: 110, wideOnly: true }),
        numberColumn(columns.window, (target) => target.windowSeconds, { ...span, width: 150 }),
        numberColumn(columns.quota, (target) => target.quotaBytes ?? 0, {
          format: (size) => (size ? bytes(size) : none),
          wideOnly: true,
        }),
        numberColumn(columns.lock, (target) => target.longestLockSeconds, { ...span, width: 130 }),
        textColumn(columns.upload, (target) => t.target.uploaded(target.daysSinceUpload), {
          width: 150,
          wideOnly: true,
          sortBy: (target) => target.daysSinceUpload,
        }),
        stateColumn(columns.state, ({ faults }) =>
          faults.length ? ["warning", t.target.unfit] : ["good", t.target.fit],
        ),
      ]}
    >
      {unfit.length > 0 && (
        <Warning>
          {unfit.map(({ bucket, faults }) => (
            <Text key={bucket} size="sm">
              <b>{bucket}</b>: <Prose>{faults.join(" ")}</Prose>
            </Text>
          ))}
          <Button component={Link} to="/overview" variant="default" size="xs" mt="xs">
            {t.target.remedies}
          </Button>
        </Warning>
      )}
    </ListSection>
  );
}
