import { ActionIcon, Anchor, Box, Group, Paper, Skeleton, Stack, Text, Title } from "@mantine/core";
import { useDocumentTitle } from "@mantine/hooks";
import { ChevronRight, CircleHelp } from "lucide-react";
import { createContext, type ReactNode, Suspense, use } from "react";
import { Link, useLocation } from "react-router";
import { useBranding } from "../branding/useBranding";
import { manualAt } from "./manual";
import { common } from "./texts";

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

/** The menu's section around a page, with the tabs of its other pages. */
export const PlaceContext = createContext({
  section: "",
  title: "",
  path: "",
  manual: "README",
  tabs: [] as Destination[],
});

interface PageProps extends Partial<Props> {
  parent?: Destination;
  tabs?: Destination[];
  /** Badges and figures beside the title. */
  aside?: ReactNode;
  /** Its page in the manual, if that is not the one in the list of sections. */
  manual?: string;
}

/** The frame of every page. Its tabs are links, so that every view has an address. */
export function Page(props: PageProps) {
  const place = use(PlaceContext);
  const { title = place.title, manual = place.manual, description, actions, parent, tabs, aside, children } = props;
  const isTab = !parent && place.tabs.length > 1;
  useDocumentTitle(`${title} · ${useBranding().name}`);
  const purpose = description && (
    <Text component="div" size="sm" c="dimmed" maw={860} className="wraps">
      {description}
    </Text>
  );
  return (
    <Stack gap="md">
      <Stack gap={4}>
        <Group justify="space-between" gap="xs" mih={36}>
          <div className="page-title wraps">
            {parent && (
              <Anchor component={Link} to={parent.to} c="dimmed" className="with-icon">
                {parent.title}
                <ChevronRight />
              </Anchor>
            )}
            <Title order={1}>{isTab ? place.section : title}</Title>
            <ActionIcon
              component="a"
              href={manualAt(manual)}
              target="_blank"
              variant="subtle"
              color="gray"
              title={common.manual}
              aria-label={common.manual}
            >
              <CircleHelp />
            </ActionIcon>
            {aside}
          </div>
          {actions && <Group gap="xs">{actions}</Group>}
        </Group>
        {!isTab && purpose}
        {isTab ? (
          <Tabs label={place.section} tabs={place.tabs} current={place.path} />
        ) : (
          tabs && <Tabs label={title} tabs={tabs} />
        )}
      </Stack>
      {isTab && tabs && <Tabs label={title} tabs={tabs} inner />}
      {isTab && purpose}
      <Suspense fallback={<Skeleton height={200} />}>{children}</Suspense>
    </Stack>
  );
}

function Tabs({
  label,
  tabs,
  current,
  inner,
}: {
  label: string;
  tabs: Destination[];
  current?: string;
  inner?: boolean;
}) {
  const { pathname } = useLocation();
  return (
    <nav className="tabs" aria-label={label} data-inner={inner}>
      {tabs.map(({ title, to }) => {
        const active = to.split("?")[0] === (current ?? pathname);
        return (
          <Link key={to} to={to} aria-current={active ? "page" : undefined}>
            {title}
          </Link>
        );
      })}
    </nav>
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
