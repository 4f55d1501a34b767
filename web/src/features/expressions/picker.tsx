import { type KeyboardEvent, useState } from "react";
import { expressionPickerStrings } from "strings/expressionPicker";
import { ApiError } from "../../core/api/api";
import { Permission } from "../../core/model/permissions";
import type { Draft } from "../../core/outbox/outbox";
import { sendAlone } from "../../core/outbox/send-alone";
import { client } from "../../core/start";
import { isTouch } from "../../ui/media";
import { Popover } from "../../ui/popover";
import { useQuery } from "../../ui/query";
import { useStrings } from "../../ui/strings";
import { Tabs } from "../../ui/tabs";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import type { Slots } from "../slots/slots";
import { moveFocus } from "./arrow-keys";
import { type Gif, isAttachment } from "./gif";
import { FavoriteGifs, FoundGifs } from "./gif-lists";
import { StickerList } from "./sticker-list";

type Tab = "provider" | "community" | "favorites" | "stickers";

type PickerProps = Slots["composer-tool"] & { kind: "gifs" | "stickers"; at: Element; onClose(): void };

/** GIFs and stickers. Choosing one sends it at once. */
export function Picker({ channel, guild, kind, at, onSent, onClose }: PickerProps) {
  const t = useStrings(expressionPickerStrings);
  const permissions = useValue(() => client.store.permissions({ channel }), [channel]);
  const mayUpload = Boolean(permissions & Permission.attachFiles);
  const mayEmbed = Boolean(permissions & Permission.embedLinks);
  const provider = useQuery("gifs/provider", (signal) =>
    client.api.get<{ name: string | null }>("/gifs/provider", {}, signal),
  );
  const providerName = mayEmbed ? provider.data?.name : undefined;
  const offered: (Tab | false)[] = [
    Boolean(providerName) && "provider",
    Boolean(guild) && mayUpload && "community",
    "favorites",
    "stickers",
  ];
  const tabs = offered.filter((one): one is Tab => one !== false);
  const [chosen, setChosen] = useState<Tab | undefined>(kind === "stickers" ? kind : undefined);
  const tab = chosen ?? tabs[0] ?? "favorites";
  const [query, setQuery] = useState("");

  const send = (message: Partial<Draft>) => {
    sendAlone(channel, message);
    onSent();
  };
  const close = () => {
    onClose();
    if (!isTouch()) at.closest("form")?.querySelector("textarea")?.focus();
  };
  const pickGif = (gif: Gif) => {
    close();
    if (!isAttachment(gif)) send({ content: gif.url });
    // A copy stays when the first message is deleted, and its address does not name that message's channel.
    else void tryOrToast(t.notSent, async () => send({ files: [{ file: await download(gif) }] }));
  };
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    // Enter would send the composer's form, which this lies in.
    if (event.key === "Enter" && event.target instanceof HTMLInputElement) {
      event.preventDefault();
      // Found GIFs lag behind the typing, so only a sticker is picked unseen.
      if (query.trim()) event.currentTarget.querySelector<HTMLElement>(".sticker-grid .pick")?.click();
    }
    if (!event.defaultPrevented && moveFocus(event.currentTarget, event.key)) event.preventDefault();
  };
  const searchLabel =
    tab === "stickers" ? t.searchStickers : tab === "provider" && providerName ? t.search(providerName) : t.searchGifs;
  return (
    <Popover label={t.title} at={at} beside={at.closest("form") ?? undefined} side="end" onClose={onClose}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: it hears the keys of the controls inside */}
      <div
        className="expressions"
        tabIndex={-1}
        // A focused field would bring up a phone's keyboard over the pictures.
        data-autofocus={isTouch() || undefined}
        onKeyDown={onKeyDown}
      >
        <input
          className="search"
          type="search"
          maxLength={100}
          aria-label={searchLabel}
          placeholder={searchLabel}
          value={query}
          onChange={(event) => setQuery(event.target.value)}
        />
        <Tabs<Tab>
          label={t.title}
          value={tab}
          tabs={tabs.map((value) => ({ value, label: t.tabs[value] }))}
          onChange={setChosen}
        >
          {tab === "provider" && (
            <FoundGifs key={tab} path="/gifs/search" query={query} empty={t.noGifs} onPick={pickGif} />
          )}
          {tab === "community" && (chosen || !provider.loading || provider.data) && (
            <FoundGifs key={tab} path={`/guilds/${guild}/gifs`} query={query} empty={t.noUploads} onPick={pickGif} />
          )}
          {tab === "favorites" && (
            <FavoriteGifs query={query} may={(gif) => (isAttachment(gif) ? mayUpload : mayEmbed)} onPick={pickGif} />
          )}
          {tab === "stickers" && (
            <StickerList
              guild={guild}
              mayUseOthers={Boolean(permissions & Permission.useOtherStickers)}
              query={query}
              onPick={(sticker) => {
                close();
                send({ sticker });
              }}
            />
          )}
        </Tabs>
        {tab === "provider" && providerName && <small>{t.poweredBy(providerName)}</small>}
      </div>
    </Popover>
  );
}

async function download({ url, title }: Gif): Promise<File> {
  const response = await fetch(url).catch(() => undefined);
  if (!response?.ok) throw new ApiError(response?.status ?? 0, 0, "The GIF could not be loaded.");
  return new File([await response.blob()], `${title}.gif`, { type: "image/gif" });
}
