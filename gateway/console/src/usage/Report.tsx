import { Button, Group } from "@mantine/core";
import { X } from "lucide-react";
import { Hint } from "../people/parts";
import { useParameter } from "../ui/useParameter";
import { Breakdown } from "./Breakdown";
import { usePeriod } from "./period";
import { Series } from "./Series";
import { LEVELS, type Level, type Subject, useSubject } from "./subject";
import { TopBuckets } from "./TopBuckets";
import { t } from "./texts";

function Filter({ level }: { level: Level }) {
  const [name, setName] = useParameter(level);
  return (
    name && (
      <Button variant="light" rightSection={<X />} title={t.removeFilter} maw="100%" onClick={() => setName("")}>
        {t.level[level]}: {name}
      </Button>
    )
  );
}

/** The report on a given subject, or else on the one in the page's address. */
export function Report({ on }: { on?: Subject }) {
  const addressed = useSubject();
  const { period, fields } = usePeriod();
  const selection = period && { ...(on ?? addressed), ...period };
  return (
    <>
      <Group gap="xs" align="flex-start">
        {fields}
        {LEVELS.map((level) => (
          <Filter key={level} level={level} />
        ))}
      </Group>
      {selection ? <Series selection={selection} /> : <Hint>{t.badPeriod}</Hint>}
      {selection && !selection.bucket && (
        <>
          <TopBuckets selection={selection} />
          <Breakdown selection={selection} />
        </>
      )}
    </>
  );
}
