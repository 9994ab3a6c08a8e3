import { Anchor, Box, Group, Paper, Stack, Text, Title } from "@mantine/core";
import { useDocumentTitle } from "@mantine/hooks";
import { ChevronLeft } from "lucide-react";
import type { ReactNode } from "react";
import { Link, NavLink } from "react-router";
import { useBranding } from "../branding/useBranding";

interface Props {
  title: string;
  description?: ReactNode;
  actions?: ReactNode;
  children?: ReactNode;
}

export interface Destination {
  title: string;
  to: string;
}

/** The frame of every page. Its tabs are links, so that every view has an address. */
export function Page({
  title,
  description,
  actions,
  parent,
  tabs,
  children,
}: Props & { parent?: Destination; tabs?: Destination[] }) {
  useDocumentTitle(`${title} · ${useBranding().name}`);
  return (
    <Stack gap="md">
      <Group justify="space-between" align="flex-end" gap="sm">
        <Box flex="1 1 260px" className="wraps">
          {parent && (
            <Anchor component={Link} to={parent.to} size="sm" c="dimmed" className="with-icon">
              <ChevronLeft />
              {parent.title}
            </Anchor>
          )}
          <Title order={1}>{title}</Title>
          {description && (
            <Text component="div" size="sm" c="dimmed" mt={4} maw={760}>
              {description}
            </Text>
          )}
        </Box>
        {actions && <Group gap="xs">{actions}</Group>}
      </Group>
      {tabs && (
        <nav className="tabs" aria-label={title}>
          {tabs.map((tab) => (
            <NavLink key={tab.to} to={tab.to} end>
              {tab.title}
            </NavLink>
          ))}
        </nav>
      )}
      {children}
    </Stack>
  );
}

/** A titled card on a page. */
export function Section({ title, description, actions, children }: Props) {
  return (
    <Paper component="section" aria-label={title} withBorder p="md" miw={0}>
      <Stack gap="sm">
        <Group justify="space-between" align="flex-start" gap="sm">
          <Box flex="1 1 160px" className="wraps">
            <Title order={2}>{title}</Title>
            {description && (
              <Text component="div" size="sm" c="dimmed" mt={2}>
                {description}
              </Text>
            )}
          </Box>
          {actions && <Group gap="xs">{actions}</Group>}
        </Group>
        {children}
      </Stack>
    </Paper>
  );
}
