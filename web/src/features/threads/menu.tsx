import { useState } from "react";
import { threadWords } from "words/thread";
import { duration } from "../../core/i18n/times";
import type { Channel, Id } from "../../core/model/types";
import { channelAddress } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { copy } from "../../ui/copy";
import { Ask, Dialog } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { Field, Select } from "../../ui/field";
import { Menu } from "../../ui/menu";
import type { Anchor } from "../../ui/popover";
import { address, go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { useOffered } from "../slots/slots";
import { changeThread, rightsIn, setMember } from "./actions";
import { ThreadPeople } from "./members";

/** The menu of a thread. */
export function ThreadMenu({ id, at, onClose }: { id: Id; at: Anchor; onClose(): void }) {
  const words = useWords(threadWords);
  const thread = useValue(() => client.store.channels.get(id), [id]);
  const rights = useValue(() => rightsIn(id), [id]);
  const me = useValue(() => client.store.me.get()?.id ?? "", []);
  const offered = useOffered("channel-menu", { channel: id, guild: thread?.guild_id });
  if (!thread?.thread_metadata) return null;
  const { archived, locked } = thread.thread_metadata;
  const mayEdit = rights.manage || (thread.owner_id === me && !locked);
  const parent = channelAddress({ ...thread, id: thread.parent_id ?? "" });
  const remove = () =>
    attempt(words.notChanged, async () => {
      await client.api.delete(`/channels/${id}`);
      if (address.get().startsWith(channelAddress(thread))) go(parent, true);
      client.foresee("THREAD_DELETE", thread);
    });
  return (
    <Menu
      label={words.menu}
      at={at}
      onClose={onClose}
      items={[
        { label: words.toParent, icon: "text", run: () => go(parent) },
        { label: words.read, icon: "check", run: () => client.histories.seenAll([id]) },
        { label: words.copy, icon: "link", run: () => copy(location.origin + channelAddress(thread), words.copied) },
        ...offered,
        "line",
        {
          label: words.people,
          icon: "members",
          run: () => open((close) => <ThreadPeople thread={thread} onClose={close} />),
        },
        !archived && {
          label: thread.member ? words.leave : words.join,
          icon: thread.member ? "leave" : "add",
          run: () => setMember(id, me, !thread.member),
        },
        "line",
        mayEdit &&
          !archived && {
            label: words.edit,
            icon: "edit",
            run: () => open((close) => <EditThread thread={thread} onClose={close} />),
          },
        mayEdit && {
          label: words.archived,
          icon: "clock",
          checked: archived,
          run: () => changeThread(thread, { archived: !archived }),
        },
        rights.manage &&
          !archived && {
            label: words.locked,
            icon: "lock",
            checked: locked,
            run: () => changeThread(thread, { locked: !locked }),
          },
        rights.manage && {
          label: words.delete,
          icon: "delete",
          hard: true,
          run: () =>
            open((close) => (
              <Ask
                title={words.deleteTitle(thread.name ?? "")}
                answer={words.delete}
                hard
                onAnswer={remove}
                onClose={close}
              >
                <p>{words.deleteHint}</p>
              </Ask>
            )),
        },
      ]}
    />
  );
}

function EditThread({ thread, onClose }: { thread: Channel; onClose(): void }) {
  const words = useWords(threadWords);
  const [name, setName] = useState(thread.name ?? "");
  const [minutes, setMinutes] = useState(String(thread.thread_metadata?.auto_archive_duration));
  const save = async () => {
    if (await changeThread(thread, { name: name.trim(), auto_archive_duration: Number(minutes) })) onClose();
  };
  return (
    <Dialog title={words.edit} onSubmit={save} onClose={onClose}>
      <Field label={words.name} value={name} onChange={setName} maxLength={100} dir="auto" data-autofocus />
      <Select
        label={words.archiveAfter}
        value={minutes}
        onChange={setMinutes}
        options={[1, 24, 72, 168].map((hours) => ({ value: String(hours * 60), label: duration(hours * 3600) }))}
      />
      <div className="answers">
        <Button submit disabled={!name.trim()}>
          {words.save}
        </Button>
      </div>
    </Dialog>
  );
}
