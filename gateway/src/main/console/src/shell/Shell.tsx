import { AppShell, Box, Burger, Button, Group, Kbd, NavLink, Skeleton, Stack, Text } from "@mantine/core";
import { useDisclosure, useHotkeys } from "@mantine/hooks";
import { MapPinOff, Search } from "lucide-react";
import { lazy, Suspense, useLayoutEffect, useRef, useState } from "react";
import { Navigate, Route, NavLink as RouterLink, Routes, useLocation } from "react-router";
import { useBranding } from "../branding/useBranding";
import { HealthBadge } from "../overview/HealthBadge";
import { useSession } from "../session/useSession";
import { Empty } from "../ui/Empty";
import { UploadTray } from "../uploads/UploadTray";
import { PageBoundary } from "./PageBoundary";
import { PersonMenu } from "./PersonMenu";
import { useSections } from "./sections";
import { t } from "./texts";

const Palette = lazy(() => import("./Palette"));
const ReadOnly = lazy(() => import("../security/ReadOnly"));

/** The frame around all pages: the header, the navigation and the upload tray. */
export function Shell() {
  const groups = useSections();
  const { secondFactor } = useSession();
  const { name, logo } = useBranding();
  const [navigating, navigation] = useDisclosure();
  const [searching, setSearching] = useState(false);
  const main = useRef<HTMLElement>(null);
  const { pathname } = useLocation();
  // biome-ignore lint/correctness/useExhaustiveDependencies: every page begins at its top
  useLayoutEffect(() => void window.scrollTo(0, 0), [pathname]);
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
          </Text>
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
        <Stack gap="md">
          {groups.map((group) => (
            <Stack key={group.title} gap={2}>
              <Text size="xs" c="dimmed" fw={500} px={10} py={4}>
                {group.title}
              </Text>
              {group.sections.map(({ path, title, icon: Icon }) => (
                <NavLink
                  key={path}
                  component={RouterLink}
                  to={path}
                  label={title}
                  leftSection={<Icon />}
                  onClick={navigation.close}
                />
              ))}
            </Stack>
          ))}
        </Stack>
      </AppShell.Navbar>
      <AppShell.Main ref={main} tabIndex={-1}>
        <Box maw={1400} mx="auto">
          <PageBoundary key={pathname.split("/")[1]}>
            <Suspense fallback={<Skeleton height={32} width={200} />}>
              {secondFactor.required && !secondFactor.passed && <ReadOnly />}
              <Routes>
                {groups
                  .flatMap((group) => group.sections)
                  .map(({ path, page: SectionPage }) => (
                    <Route key={path} path={`${path}/*`} element={<SectionPage />} />
                  ))}
                <Route index element={<Navigate to="/buckets" replace />} />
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
