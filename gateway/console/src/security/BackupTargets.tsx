import { Table, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { admin, answer, type Schema } from "../api/admin";
import { bytes, duration } from "../language/format";
import { Failure } from "../ui/Failure";
import { Section } from "../ui/Page";
import { State } from "../ui/values";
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
  const { data = [], error, refetch } = useQuery({ queryKey: ["get", "/v1/backup-targets"], queryFn: allTargets });
  if (data.length === 0 && !error) return null;
  const span = (seconds: number) => (seconds ? duration(seconds) : t.target.none);
  return (
    <Section title={t.target.title}>
      {error && <Failure error={error} retry={refetch} />}
      <Table.ScrollContainer type="native" minWidth={640} tabIndex={0}>
        <Table aria-label={t.target.title}>
          <Table.Thead>
            <Table.Tr>
              {t.target.columns.map((title) => (
                <Table.Th key={title}>{title}</Table.Th>
              ))}
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody>
            {data.map((target) => (
              <Table.Tr key={target.bucket}>
                <Table.Td>{target.bucket}</Table.Td>
                <Table.Td>{target.program}</Table.Td>
                <Table.Td>{span(target.windowSeconds)}</Table.Td>
                <Table.Td>{target.quotaBytes ? bytes(target.quotaBytes) : t.target.none}</Table.Td>
                <Table.Td>{span(target.longestLockSeconds)}</Table.Td>
                <Table.Td>{t.target.uploaded(target.daysSinceUpload)}</Table.Td>
                <Table.Td>
                  <State tone={target.faults.length ? "warning" : "good"}>
                    {target.faults.length ? t.target.unfit : t.target.fit}
                  </State>
                  <Text size="sm">{target.faults.join(" ")}</Text>
                </Table.Td>
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
      </Table.ScrollContainer>
    </Section>
  );
}
