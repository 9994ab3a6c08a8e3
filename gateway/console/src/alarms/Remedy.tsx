import { Anchor, Button, Group, Text } from "@mantine/core";
import type { ReactNode } from "react";
import { Link } from "react-router";
import type { Task } from "../palette/tasks";
import { useSession } from "../session/useSession";
import "./alarms.css";
import { manualAt } from "../ui/manual";
import { Prose } from "../ui/Prose";
import { t } from "./texts";

/** The console's part in a remedy. */
export interface Offer {
  /** Takes the place of the server's text, if the console can do all that its commands do. */
  advice?: string;
  tasks?: Task[];
  /** Buttons that act on the spot. */
  buttons?: ReactNode;
  /** The page of the manual that explains the remedy. */
  manual?: string;
}

/** The remedy of an alarm or of an item of the hardening list. */
export function Remedy({ text, advice, tasks = [], buttons, manual }: Offer & { text: string }) {
  const { may } = useSession();
  const original = (
    <Text c="dimmed">
      <Prose>{text}</Prose>
    </Text>
  );
  return (
    <>
      {advice ? <Text c="dimmed">{advice}</Text> : original}
      <Group gap="xs" className="remedy-buttons">
        {tasks
          .filter(({ needs }) => !needs || may(needs))
          .map(({ title, to }) => (
            <Button key={to} component={Link} to={to} variant="default" size="xs">
              {title}
            </Button>
          ))}
        {buttons}
        {manual && (
          <Anchor href={manualAt(manual)} target="_blank" size="sm">
            {t.instructions}
          </Anchor>
        )}
      </Group>
      {advice && (
        <details className="as-command">
          <summary>{t.asCommands}</summary>
          {original}
        </details>
      )}
    </>
  );
}
