import { emojiPickerStrings } from "strings/emojiPicker";
import { Boundary } from "../../ui/boundary";
import { isTouch } from "../../ui/media";
import { Popover } from "../../ui/popover";
import { useStrings } from "../../ui/strings";
import { Tabs } from "../../ui/tabs";
import { EmojiPicker } from "../emoji/picker";
import { type Slots, useContributions } from "../slots/slots";

type PickerProps = Slots["composer-tool"] & {
  tab: string;
  /** The button that opens it. */
  at: Element;
  /** Without a tab, it closes. */
  onTab(tab?: string): void;
  onEmoji(emoji: string): void;
};

/** The one picker for emoji and for what features add: GIFs and stickers. */
export function Picker({ tab, at, onTab, onEmoji, ...place }: PickerProps) {
  const t = useStrings(emojiPickerStrings);
  const added = useContributions("picker", {});
  const View = added.find(({ value }) => value === tab)?.View;
  const form = at.closest("form") ?? undefined;
  const close = () => onTab();
  const picked = () => {
    close();
    if (!isTouch()) form?.querySelector("textarea")?.focus();
  };
  return (
    // Above the whole form, so that the text stays in sight.
    <Popover label={t.all} at={at} beside={form} side="end" onClose={close}>
      <div className="composer-picker" tabIndex={-1} data-autofocus={isTouch() || undefined}>
        <Tabs label={t.all} value={tab} tabs={[...added, { value: "emoji", label: t.emoji }]} onChange={onTab}>
          <Boundary key={tab} fallback={<div tabIndex={-1} data-autofocus aria-busy="true" />}>
            {View ? (
              <View {...place} onPicked={picked} />
            ) : (
              <EmojiPicker guild={place.guild} channel={place.channel} onPick={onEmoji} onClose={close} />
            )}
          </Boundary>
        </Tabs>
      </div>
    </Popover>
  );
}
