import { Button, Menu } from "@mantine/core";
import { useWindowEvent } from "@mantine/hooks";
import { ChevronDown, FileUp, FolderUp, Upload } from "lucide-react";
import { type ChangeEvent, useRef, useState } from "react";
import { useSession } from "../session/useSession";
import { Empty } from "../ui/Empty";
import { type Choice, dropped, picked } from "./chosen";
import { enqueue } from "./queue";
import { Tray } from "./Tray";
import { t } from "./texts";
import { showTray } from "./UploadTray";

interface Folder {
  bucket: string;
  prefix: string;
}

function useUpload({ bucket, prefix }: Folder) {
  const { holder } = useSession();
  return (chosen: Choice) => {
    void enqueue(holder, bucket, prefix, chosen);
    showTray(<Tray />);
  };
}

export function UploadButton(folder: Folder) {
  const upload = useUpload(folder);
  const files = useRef<HTMLInputElement>(null);
  const directory = useRef<HTMLInputElement>(null);
  const take = ({ target }: ChangeEvent<HTMLInputElement>) => {
    if (target.files?.length) upload(picked(target.files));
    // Otherwise the same file could not be chosen again.
    target.value = "";
  };
  return (
    <>
      <Menu position="bottom-end">
        <Menu.Target>
          <Button size="xs" leftSection={<Upload />} rightSection={<ChevronDown />}>
            {t.upload}
          </Button>
        </Menu.Target>
        <Menu.Dropdown>
          <Menu.Item leftSection={<FileUp />} onClick={() => files.current?.click()}>
            {t.files}
          </Menu.Item>
          <Menu.Item leftSection={<FolderUp />} onClick={() => directory.current?.click()}>
            {t.folder}
          </Menu.Item>
          <Menu.Label maw={240}>{t.withoutEmptyFolders}</Menu.Label>
        </Menu.Dropdown>
      </Menu>
      <input ref={files} type="file" hidden multiple onChange={take} />
      <input ref={directory} type="file" hidden onChange={take} {...{ webkitdirectory: "" }} />
    </>
  );
}

/** Takes files that are dropped anywhere in the window, because the browser would open a file that misses its target. */
export function DropArea(folder: Folder) {
  const upload = useUpload(folder);
  // Each element that the pointer crosses reports its own entering and leaving.
  const [depth, setDepth] = useState(0);
  // A dragged preview picture counts as a file too.
  const [isFromPage, setFromPage] = useState(false);
  const withFiles = (handle: (transfer: DataTransfer) => void) => (event: DragEvent) => {
    if (!event.dataTransfer?.types.includes("Files") || isFromPage) return;
    event.preventDefault();
    handle(event.dataTransfer);
  };
  useWindowEvent("dragstart", () => setFromPage(true));
  useWindowEvent("dragend", () => setFromPage(false));
  useWindowEvent(
    "dragenter",
    withFiles(() => setDepth((before) => before + 1)),
  );
  useWindowEvent(
    "dragleave",
    withFiles(() => setDepth((before) => Math.max(0, before - 1))),
  );
  useWindowEvent(
    "dragover",
    withFiles((transfer) => {
      transfer.dropEffect = "copy";
    }),
  );
  useWindowEvent(
    "drop",
    withFiles((transfer) => {
      setDepth(0);
      upload(dropped(transfer));
    }),
  );
  return (
    depth > 0 && (
      <div className="drop-target">
        <Empty icon={Upload} title={t.dropToUpload} text={`${folder.bucket}/${folder.prefix}`} />
      </div>
    )
  );
}
