import { Button, Menu, Text, useMantineColorScheme } from "@mantine/core";
import { Check, ChevronDown, CircleUser } from "lucide-react";
import { chooseLanguage, type Language, language, languages } from "../language/catalogue";
import { SessionItems } from "../session/SessionItems";
import { useSession } from "../session/useSession";
import { useDialog } from "../ui/useDialog";
import { t } from "./texts";

export function PersonMenu() {
  const { user, account } = useSession().sender;
  const { colorScheme, setColorScheme } = useMantineColorScheme();
  const [dialog, open] = useDialog();
  const person = user ? `${user}@${account}` : account;
  const mark = (chosen: boolean) => (chosen ? <Check /> : null);
  return (
    <>
      <Menu position="bottom-end" width={220}>
        <Menu.Target>
          <Button
            variant="subtle"
            color="gray"
            size="xs"
            px="xs"
            leftSection={<CircleUser />}
            rightSection={<ChevronDown />}
            aria-label={t.signedInAs(person)}
          >
            <Text span size="sm" truncate maw={200} visibleFrom="sm">
              {person}
            </Text>
          </Button>
        </Menu.Target>
        <Menu.Dropdown>
          <Menu.Label>{t.appearance}</Menu.Label>
          {(["auto", "light", "dark"] as const).map((scheme) => (
            <Menu.Item key={scheme} rightSection={mark(scheme === colorScheme)} onClick={() => setColorScheme(scheme)}>
              {t.schemes[scheme]}
            </Menu.Item>
          ))}
          <Menu.Label>{t.language}</Menu.Label>
          {(Object.keys(languages) as Language[]).map((code) => (
            <Menu.Item
              key={code}
              lang={code}
              rightSection={mark(code === language)}
              onClick={() => chooseLanguage(code)}
            >
              {languages[code]}
            </Menu.Item>
          ))}
          <Menu.Divider />
          <SessionItems open={open} />
        </Menu.Dropdown>
      </Menu>
      {dialog}
    </>
  );
}
