import {
  ActionIcon,
  AppShell,
  Box,
  Burger,
  Button,
  Divider,
  Group,
  Kbd,
  NavLink,
  Skeleton,
  Stack,
  Text,
} from "@mantine/core";
import { useDisclosure, useHotkeys } from "@mantine/hooks";
import { MapPinOff, Search } from "lucide-react";
import { lazy, Suspense, useEffect, useLayoutEffect, useRef, useState } from "react";
import { Link, Navigate, Route, Routes, useLocation, useNavigationType } from "react-router";
import { useBranding } from "../branding/useBranding";
import { HealthBadge } from "../overview/HealthBadge";
import { useSession } from "../session/useSession";
import { Empty } from "../ui/Empty";
import { PlaceContext } from "../ui/Page";
import { UploadTray } from "../uploads/UploadTray";
import { PageBoundary } from "./PageBoundary";
import { PersonMenu } from "./PersonMenu";
import { useSections } from "./sections";
import { t } from "./texts";
import { useKeptFocus } from "./useKeptFocus";

const Palette = lazy(() => import("../palette"));
const ReadOnly = lazy(() => import("../security/ReadOnly"));

/** The frame around all pages: the header, the navigation and the upload tray. */
export function Shell() {
  const groups = useSections();
  const { secondFactor, s3Address } = useSession();
  const { name, logo } = useBranding();
  const [navigating, navigation] = useDisclosure();
  const [searching, setSearching] = useState(false);
  const main = useRef<HTMLElement>(null);
  const navigated = useNavigationType() === "PUSH";
  const { pathname } = useLocation();
  const places = groups.flat().flatMap(({ title: section, places }) => {
    const tabs = places.map(({ title, path }) => ({ title, to: path }));
    return places.map((place) => ({ ...place, section, tabs }));
  });
  const current = places.findLast(({ path }) => `${pathname}/`.startsWith(`${path}/`));
  // A tab is replaced together with its page, and the keyboard must not fall back to the top of the document.
  useEffect(() => {
    if (current?.path && navigated && document.activeElement === document.body)
      main.current?.focus({ preventScroll: true });
  }, [current?.path, navigated]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: every page begins at its top
  useLayoutEffect(() => void window.scrollTo(0, 0), [pathname]);
  useKeptFocus();
  useHotkeys([["mod+K", () => setSearching(true)]], []);
  return (
    <AppShell
      header={{ height: 52 }}
      navbar={{ width: 208, breakpoint: "sm", collapsed: { mobile: !navigating } }}
      padding={{ base: "md", sm: "lg" }}
    >
      <AppShell.Header px="md">
        <Group h="100%" gap="sm" wrap="nowrap">
          <Button className="skip-link" size="xs" onClick={() => main.current?.focus()}>
            {t.skipToContent}
          </Button>
          <Burger opened={navigating} onClick={navigation.toggle} hiddenFrom="sm" size="sm" aria-label={t.navigation} />
          <img src={logo} alt="" height={26} style={{ maxWidth: 120, objectFit: "contain" }} />
          <Text fw={600} size="lg" truncate flex={1}>
            {name}
            <Text span c="dimmed" fw={400} ml="sm" visibleFrom="sm">
              {s3Address.replace(/^\w+:\/\//, "")}
            </Text>
          </Text>
          <ActionIcon
            hiddenFrom="sm"
            variant="subtle"
            color="gray"
            aria-label={t.search}
            onClick={() => setSearching(true)}
          >
            <Search />
          </ActionIcon>
          <Button
            variant="default"
            size="xs"
            c="dimmed"
            fw={400}
            visibleFrom="sm"
            leftSection={<Search />}
            rightSection={<Kbd size="xs">Ctrl K</Kbd>}
            onClick={() => setSearching(true)}
          >
            {t.search}
          </Button>
          <HealthBadge />
          <PersonMenu />
        </Group>
      </AppShell.Header>
      <AppShell.Navbar
        p="sm"
        className="navigation"
        aria-label={t.navigation}
        visibleFrom={navigating ? undefined : "sm"}
        style={{ overflowY: "auto" }}
      >
        {groups.map((group, index) => (
          <Stack key={group[0]?.title} gap={2}>
            {index > 0 && <Divider my="xs" />}
            {group.map(({ title, icon: Icon, places: [first] }) => (
              <NavLink
                key={title}
                component={Link}
                to={first?.path ?? "/"}
                aria-current={title === current?.section ? "page" : undefined}
                label={title}
                leftSection={<Icon />}
                onClick={navigation.close}
              />
            ))}
          </Stack>
        ))}
      </AppShell.Navbar>
      <AppShell.Main ref={main} tabIndex={-1}>
        <Box maw={1400} mx="auto">
          <PageBoundary key={current?.path}>
            <Suspense fallback={<Skeleton height={32} width={200} />}>
              {secondFactor.required && !secondFactor.passed && <ReadOnly />}
              <Routes>
                {places.map((place) => (
                  <Route
                    key={place.path}
                    path={`${place.path}/*`}
                    element={
                      <PlaceContext value={place}>
                        <place.page />
                      </PlaceContext>
                    }
                  />
                ))}
                <Route index element={<Navigate to={places[0]?.path ?? "/buckets"} replace />} />
                <Route path="/system" element={<Navigate to="/system/upgrade" replace />} />
                <Route path="*" element={<Empty icon={MapPinOff} title={t.noSuchPage} text={t.noSuchPageText} />} />
              </Routes>
            </Suspense>
          </PageBoundary>
        </Box>
      </AppShell.Main>
      <UploadTray />
      <Suspense>{searching && <Palette onClose={() => setSearching(false)} />}</Suspense>
    </AppShell>
  );
}
