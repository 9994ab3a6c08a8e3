import { Anchor, Button, Group, Progress, Text, Title } from "@mantine/core";
import { ListChecks } from "lucide-react";
import { Link } from "react-router";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { isSingle } from "../hardware/inventory";
import { count, duration, percent } from "../language/format";
import { useSession } from "../session/useSession";
import { AsCommand, shell } from "../ui/Command";
import { timeColumn } from "../ui/columns";
import { DataTable } from "../ui/DataTable";
import { Dialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { act } from "../ui/notices";
import { Prose } from "../ui/Prose";
import { common } from "../ui/texts";
import { address, useParameter } from "../ui/useParameter";
import { Facts, State, Time, type Tone } from "../ui/values";
import { Orphans } from "./Orphans";
import { t } from "./texts";

type Job = Schema["ListedJob"];

/** In the order of the list: those that need a look come first. */
const STATES: [state: string, tone: Tone, label: string][] = [
  ["FAILING", "bad", t.failing],
  ["PAUSED", "warning", t.paused],
  ["RUNNING", "good", t.running],
  ["IDLE", "neutral", t.idle],
  ["STANDBY", "neutral", t.standby],
  ["INACTIVE", "neutral", t.inactive],
];

const rank = (job: { state: string }) => STATES.findIndex(([state]) => state === job.state);

function JobState({ of }: { of: { state: string; lateSeconds: number } }) {
  const [, tone = "neutral", label = of.state] = STATES[rank(of)] ?? [];
  return (
    <>
      <State tone={tone}>{label}</State>
      {of.lateSeconds > 0 && <Text size="xs">{t.lateBy(duration(of.lateSeconds))}</Text>}
    </>
  );
}

export function Jobs() {
  const query = useAdmin("get", "/v1/jobs", {}, { refetchInterval: 5000 });
  const [named, setNamed] = useParameter("job");
  const shown = query.data?.items.find((job) => job.name === named);
  return (
    <>
      <Orphans />
      <Text size="sm" c="dimmed" maw={760}>
        {t.jobsText}
      </Text>
      <DataTable<Job>
        label={t.jobs}
        rows={rowsOf(query, ({ items }) =>
          items.toSorted((a, b) => rank(a) - rank(b) || b.lateSeconds - a.lateSeconds),
        )}
        rowKey={(job) => job.name}
        empty={<Empty icon={ListChecks} title={t.noJobs} />}
        columns={[
          {
            title: t.job,
            sortBy: (job) => job.name,
            cell: (job) => (
              <>
                <Anchor component={Link} to={{ search: address("", { job: job.name }) }}>
                  {job.name}
                </Anchor>
                <Text size="xs" c="dimmed" className="wraps" pb={4} style={{ whiteSpace: "normal" }}>
                  <Prose>{job.state === "FAILING" ? job.lastError : job.description}</Prose>
                </Text>
              </>
            ),
          },
          { title: t.state, width: 116, sortBy: rank, cell: (job) => <JobState of={job} /> },
          { title: t.progress, width: 230, wideOnly: true, cell: (job) => <JobProgress job={job} /> },
          timeColumn(t.lastRun, (job) => job.lastRun),
          { title: common.actions, header: null, width: 100, alignRight: true, cell: (job) => <Pause job={job} /> },
        ]}
      />
      {shown && <JobDetails job={shown} onClose={() => setNamed("")} />}
    </>
  );
}

const amountOf = ({ done, total, unit }: Job) => `${count(done)} / ${count(total)} ${unit}`;

function JobProgress({ job }: { job: Job }) {
  if (job.total === 0) return job.done > 0 ? `${count(job.done)} ${job.unit}` : "–";
  const share = Math.min(job.done / job.total, 1);
  return (
    <Group gap="xs" wrap="nowrap" title={amountOf(job)}>
      <Progress value={100 * share} w={60} aria-label={t.progress} />
      {percent(share)}
      {job.expectedEnd && <Time at={job.expectedEnd} />}
    </Group>
  );
}

function Pause({ job }: { job: Job }) {
  const { may } = useSession();
  const paused = job.state === "PAUSED";
  if (!job.pausable || !may(paused ? "ResumeJob" : "PauseJob")) return null;
  const path = { params: { path: { job: job.name } } };
  const pause = () => admin.POST("/v1/jobs/{job}/pause", path);
  const resume = () => admin.POST("/v1/jobs/{job}/resume", path);
  return (
    <Button
      size="compact-xs"
      variant="default"
      aria-label={paused ? t.resumeJob(job.name) : t.pauseJob(job.name)}
      onClick={() => (paused ? act(resume, t.resumed(job.name)) : act(pause, t.pausedNotice(job.name), resume))}
    >
      {paused ? t.resume : t.pause}
    </Button>
  );
}

function JobDetails({ job, onClose }: { job: Job; onClose: () => void }) {
  const nodes = useAdmin("get", "/v1/nodes").data?.items;
  const inCluster = nodes !== undefined && !isSingle(nodes);
  const verbs = job.pausable ? ["show", "pause", "resume"] : ["show"];
  return (
    <Dialog title={job.name} size="lg" onClose={onClose}>
      <Text size="sm">
        <Prose>{job.description}</Prose> {!job.pausable && t.notPausable}
      </Text>
      <Facts
        facts={[
          [t.state, <JobState key="state" of={job} />],
          [t.progress, <JobProgress key="progress" job={job} />],
          job.total > 0 && [t.done, amountOf(job)],
          [t.lastRun, <Time key="run" at={job.lastRun} />],
          inCluster && [t.owners, job.owners.join(", ") || "–"],
          job.lastError !== "" && [t.lastError, <Prose key="text">{job.lastError}</Prose>],
          job.lastError !== "" && [t.lastErrorTime, <Time key="error" at={job.lastErrorTime} />],
        ]}
      />
      {inCluster && job.processes.length > 0 && (
        <>
          <Title order={3}>{t.processes}</Title>
          <Facts
            facts={job.processes.map((process) => [
              process.node,
              <Group key={process.node} gap="xs">
                <JobState of={process} />
                <Time at={process.lastRun} />
                {process.lastError}
              </Group>,
            ])}
          />
        </>
      )}
      <AsCommand command={verbs.map((verb) => shell("coffer admin job", verb, job.name))} />
    </Dialog>
  );
}
