import { expressionStrings } from "strings/expression";
import { jumpStrings } from "strings/jump";
import { messageMenuStrings } from "strings/messageMenu";
import { Dialog } from "../../ui/dialog";
import { useStrings } from "../../ui/strings";

export function ShortcutsDialog({ onClose }: { onClose(): void }) {
  const t = useStrings(jumpStrings);
  return (
    <Dialog title={t.keys} onClose={onClose}>
      <ShortcutList />
    </Dialog>
  );
}

export function ShortcutList() {
  const t = useStrings(jumpStrings);
  const message = useStrings(messageMenuStrings);
  const { gifs, stickers } = useStrings(expressionStrings);
  const everywhere = [
    ["Ctrl K", t.jump],
    ["Ctrl I", t.inbox],
    ["Ctrl ,", t.settingsKey],
    ["Ctrl /", t.keysKey],
    ["Alt ↑ ↓", t.channel],
    ["Alt Shift ↑ ↓", t.unreadChannel],
    ["Ctrl Alt ↑ ↓", t.guild],
    ["Shift Esc", t.readGuild],
    ["Alt ↑ ↓", t.move],
    ["↑ ↓", t.list],
    ["Ctrl Shift M", t.mute],
    ["Ctrl Shift D", t.deafen],
    ["Esc", t.close],
  ] as const;
  const messages = [
    ["Enter", t.send],
    ["Shift Enter", t.write],
    ["↑", t.edit],
    ["↑ ↓", t.walk],
    ["R", message.answer],
    ["+", message.react],
    ["F", message.forward],
    ["E", message.edit],
    ["Backspace", message.remove],
    ["Esc", t.readChannel],
    ["PgUp PgDn", t.scroll],
    ["Shift PgUp", t.firstUnread],
    ["Ctrl E", t.emoji],
    ["Ctrl G", gifs],
    ["Ctrl S", stickers],
    ["Ctrl P", t.pins],
    ["Ctrl U", t.members],
    ["Ctrl F", t.search],
    ["Ctrl Shift U", t.upload],
  ] as const;
  return (
    <>
      <Group title={t.keysHint} keys={everywhere} />
      <Group title={t.inMessages} keys={messages} />
    </>
  );
}

function Group({ title, keys }: { title: string; keys: readonly (readonly [string, string])[] }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the list scrolls, and has nothing else for the keyboard to reach
    <section tabIndex={0}>
      <p>{title}</p>
      <dl className="keys">
        {keys.map(([key, action]) => (
          <div key={key + action}>
            <dt>
              <kbd>{key}</kbd>
            </dt>
            <dd>{action}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
