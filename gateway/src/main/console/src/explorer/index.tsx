import { Group, Paper, Stack } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { FolderLock, FolderOpen, SearchX } from "lucide-react";
import { useEffect, useRef } from "react";
import { useSearchParams } from "react-router";
import { isRefusal } from "../api/http";
import { useBucket } from "../buckets/useBucket";
import { DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { useParameter } from "../ui/useParameter";
import { DropArea, UploadButton } from "../uploads/UploadControls";
import { Coverage } from "./Coverage";
import { columnsOf } from "./columns";
import { Details } from "./details/Details";
import { asFolder } from "./names";
import { PathBar, PathForm } from "./PathBar";
import { useExplorerAt, usePast } from "./past";
import type { Entry } from "./store/listing";
import { Filters, FolderButtons, PastButtons, SelectionBar } from "./Toolbars";
import { t } from "./texts";
import { useActions } from "./useActions";
import { isOrder, useListing } from "./useListing";
import { useSelection } from "./useSelection";
import "./explorer.css";

const TYPING_MILLIS = 250;

export default function Explorer() {
  const prefix = asFolder(useParameter("prefix")[0]);
  const bucket = useBucket();
  return <Folder key={prefix} bucket={usePast()?.view ?? bucket} prefix={prefix} />;
}

function Folder({ bucket, prefix }: { bucket: string; prefix: string }) {
  const past = usePast();
  const explorerAt = useExplorerAt();
  const [parameters] = useSearchParams();
  const [openKey, setOpenKey] = useParameter("key");
  const [sort, setOrder] = useParameter("sort");
  const [deleted] = useParameter("deleted");
  const [search] = useDebouncedValue(useParameter("search")[0], TYPING_MILLIS);
  const order = isOrder(sort) ? sort : undefined;
  const withDeleted = deleted !== "" && !past;
  const listing = useListing(bucket, prefix + search, withDeleted, order);
  const selection = useSelection(listing.rows.items);
  const onRemoved = useLatest((entries: Entry[], removed: boolean) => {
    listing.setRemoved(entries, removed);
    if (!removed) return;
    selection.clear();
    if (!withDeleted && entries.some((entry) => entry.key === openKey)) setOpenKey("");
  });
  const actions = useActions({ bucket, prefix, withDeleted, onRemoved });
  const folderAt = (folder: string) => explorerAt({ prefix: folder, deleted, sort });
  const addressOf = ({ key, folder }: Entry) =>
    folder ? folderAt(key) : explorerAt({ ...Object.fromEntries(parameters), key });
  const empty = search ? (
    <Empty icon={SearchX} title={t.noMatch} text={t.noMatchText} />
  ) : past ? (
    <Empty icon={FolderOpen} title={t.emptyThen} />
  ) : (
    <Empty icon={FolderOpen} title={prefix ? t.emptyFolder : t.emptyBucket} text={t.emptyText}>
      <UploadButton bucket={bucket} prefix={prefix} />
    </Empty>
  );
  const content = (
    <>
      <Stack gap="sm">
        <Group justify="space-between" gap="sm">
          <PathBar bucket={bucket} prefix={prefix} folderAt={folderAt} />
          {past ? (
            <PastButtons past={past} prefix={prefix} actions={actions} />
          ) : (
            <FolderButtons bucket={bucket} prefix={prefix} actions={actions} />
          )}
        </Group>
        {selection.entries.length > 0 ? (
          <SelectionBar selection={selection} actions={actions} />
        ) : (
          <Filters bucket={bucket} frozen={listing.frozen} refresh={listing.refresh} />
        )}
        <Group align="flex-start" wrap="nowrap">
          <Stack gap="sm" flex={1} miw={0}>
            <Coverage listing={listing} searched={search && prefix + search} sorted={!!order} />
            <DataTable
              label={t.files}
              rows={listing.rows}
              rowKey={(entry) => entry.key}
              isSelected={(entry) => selection.has(entry) || (!entry.folder && entry.key === openKey)}
              columns={columnsOf({ prefix, selection, actions, order, setOrder, addressOf })}
              empty={empty}
            />
            {isRefusal(listing.rows.error, "AccessDenied") && !withDeleted && (
              <Paper withBorder>
                <Empty icon={FolderLock} title={t.mayNotList} text={t.mayNotListText}>
                  <PathForm bucket={bucket} prefix={prefix} />
                </Empty>
              </Paper>
            )}
          </Stack>
          {openKey && (
            <Details key={openKey} place={{ bucket, key: openKey }} actions={actions} onClose={() => setOpenKey("")} />
          )}
        </Group>
      </Stack>
      {actions.dialog}
    </>
  );
  return past ? (
    content
  ) : (
    <DropArea bucket={bucket} prefix={prefix}>
      {content}
    </DropArea>
  );
}

/** A callback for work that ends later. It sees the state of that moment, and does nothing once the folder is closed. */
function useLatest<Arguments extends unknown[]>(callback: (...given: Arguments) => void) {
  const latest = useRef<typeof callback>(undefined);
  useEffect(() => {
    latest.current = callback;
    return () => {
      latest.current = undefined;
    };
  });
  return (...given: Arguments) => latest.current?.(...given);
}
