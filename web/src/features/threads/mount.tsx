import { threadWords } from "words/thread";
import { threadReasonsWords } from "words/threadReasons";
import { hear } from "../../core/event-bus";
import { explain } from "../../core/i18n/error-messages";
import { words } from "../../core/i18n/strings";
import { type Channel, type Id, isThread } from "../../core/model/types";
import { show } from "../../core/overlays";
import { client } from "../../core/start";
import { lazily } from "../../ui/boundary";
import { Tool } from "../../ui/button";
import { open } from "../../ui/dialog-host";
import { useWords } from "../../ui/strings";
import { mount, offer } from "../slots/slots";
import { holdsThreads, rightsIn, threadAt } from "./actions";
import { ThreadBelow } from "./link";

const NewThread = lazily(() => import("./list").then((list) => list.NewThread));
const ThreadList = lazily(() => import("./list").then((list) => list.ThreadList));
const Starter = lazily(() => import("./page").then((page) => page.Starter));

const inThread = ({ channel }: { channel: Id }) => isThread(client.store.channels.get(channel));

function ListButton({ channel }: { channel: Id }) {
  const say = useWords(threadWords);
  return (
    <Tool
      icon="thread"
      label={say.threads}
      onClick={() => open((close) => <ThreadList channel={channel} onClose={close} />)}
    />
  );
}

function MenuButton({ channel }: { channel: Id }) {
  const say = useWords(threadWords);
  return (
    <Tool
      icon="more"
      label={say.menu}
      aria-haspopup="menu"
      onClick={(event) => show({ what: "channel-menu", id: channel, at: event.currentTarget })}
    />
  );
}

mount("header", ListButton, ({ channel }) => holdsThreads(channel));
mount("header", MenuButton, inThread);
mount("beginning", Starter, inThread);
mount("message", ThreadBelow, ({ message }) => threadAt(message));

offer("message-menu", ({ message }) => [
  rightsIn(message.channel_id).start &&
    !threadAt(message) && {
      label: words(threadWords).start,
      icon: "thread",
      run: () => open((close) => <NewThread channel={message.channel_id} message={message} onClose={close} />),
    },
]);

const forget = ({ id, parent_id }: Channel) => {
  client.queries.invalidate(`thread/${id}`);
  client.queries.invalidate(`archived-threads/${parent_id}`);
};
hear({
  THREAD_UPDATE: forget,
  THREAD_DELETE: forget,
  THREAD_MEMBERS_UPDATE: ({ id }: { id: Id }) => client.queries.invalidate(`thread-members/${id}`),
});

explain(threadReasonsWords);
