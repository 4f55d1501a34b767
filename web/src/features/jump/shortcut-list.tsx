import { jumpWords } from "words/jump";
import { Dialog } from "../../ui/dialog";
import { useWords } from "../../ui/strings";

/** The keys that do something, to be looked up. */
export function Keys({ onClose }: { onClose(): void }) {
  const words = useWords(jumpWords);
  return (
    <Dialog title={words.keys} onClose={onClose}>
      <KeyList />
    </Dialog>
  );
}

export function KeyList() {
  const words = useWords(jumpWords);
  const everywhere = [
    ["Ctrl K", words.jump],
    ["Ctrl ,", words.settingsKey],
    ["Ctrl /", words.keysKey],
    ["Alt ↑ ↓", words.channel],
    ["Alt Shift ↑ ↓", words.unreadChannel],
    ["Ctrl Alt ↑ ↓", words.guild],
    ["Shift Esc", words.readGuild],
    ["Alt ↑ ↓", words.move],
    ["↑ ↓", words.list],
    ["Ctrl Shift M", words.mute],
    ["Ctrl Shift D", words.deafen],
    ["Esc", words.close],
  ] as const;
  const messages = [
    ["Enter", words.send],
    ["Shift Enter", words.write],
    ["↑", words.edit],
    ["↑ ↓", words.walk],
    ["E R F", words.deeds],
    ["Esc", words.readChannel],
    ["PgUp PgDn", words.scroll],
    ["Shift PgUp", words.firstUnread],
    ["Ctrl E", words.emoji],
    ["Ctrl P", words.pins],
    ["Ctrl U", words.members],
    ["Ctrl F", words.search],
    ["Ctrl Shift U", words.upload],
  ] as const;
  return (
    <>
      <Group title={words.keysHint} keys={everywhere} />
      <Group title={words.inMessages} keys={messages} />
    </>
  );
}

function Group({ title, keys }: { title: string; keys: readonly (readonly [string, string])[] }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the list scrolls, and has nothing else for the keyboard to reach
    <section tabIndex={0}>
      <p>{title}</p>
      <dl className="keys">
        {keys.map(([key, deed]) => (
          <div key={key + deed}>
            <dt>
              <kbd>{key}</kbd>
            </dt>
            <dd>{deed}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
