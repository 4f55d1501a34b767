import { messageStrings } from "strings/message";
import { formatDateTime } from "../../core/i18n/times";
import { type Embed, isPreview } from "../../core/model/types";
import { client } from "../../core/start";
import { useStrings } from "../../ui/strings";
import { hexColor } from "../../ui/tint";
import { useValue } from "../../ui/value";
import { pathOf } from "../files/path";
import { Markdown } from "../markdown/markdown";
import { useChannelContext } from "./channel-context";

/** The cards that bots add to their messages. `features/previews` draws those of links. */
export function Embeds({ embeds }: { embeds: readonly Embed[] }) {
  // biome-ignore lint/suspicious/noArrayIndexKey: the cards of a message have no names and never change places
  return embeds.map((embed, index) => !isPreview(embed) && <EmbedCard key={index} embed={embed} />);
}

function EmbedCard({ embed }: { embed: Embed }) {
  const context = useChannelContext();
  const { title, url, description, color, author, fields = [], image, thumbnail, footer, timestamp } = embed;
  const time = timestamp ? Date.parse(timestamp) : Number.NaN;
  const below = [footer?.text, Number.isNaN(time) ? undefined : formatDateTime(time)].filter(Boolean).join(" · ");
  return (
    <div className="embed" style={color ? { borderInlineStartColor: hexColor(color) } : undefined}>
      {author && (
        <p className="by" dir="auto">
          <To url={author.url}>{author.name}</To>
        </p>
      )}
      {title && (
        <p className="title" dir="auto">
          <To url={url}>{title}</To>
        </p>
      )}
      {description && <Markdown text={description} guild={context.guild} />}
      {fields.length > 0 && (
        <dl>
          {fields.map(({ name, value, inline }, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: fields may share a name, and never change places
            <div key={index} className={inline ? "inline" : undefined}>
              <dt dir="auto">{name}</dt>
              <dd>
                <Markdown text={value} guild={context.guild} />
              </dd>
            </div>
          ))}
        </dl>
      )}
      {image && <EmbedPicture {...image} />}
      {thumbnail && <EmbedPicture {...thumbnail} />}
      {below && <small>{below}</small>}
    </div>
  );
}

function To({ url, children }: { url: string | undefined; children: string }) {
  if (!url || !/^https?:\/\//i.test(url)) return children;
  return (
    <a href={url} target="_blank" rel="noopener noreferrer">
      {children}
    </a>
  );
}

/** A picture of this server shows; one from elsewhere is a link, because to load it would tell its owner who reads here. */
function EmbedPicture({ url, width, height }: { url: string; width?: number; height?: number }) {
  const t = useStrings(messageStrings);
  const own = useValue(() => client.store.origin.get(), []);
  if (!URL.canParse(url)) return null;
  const { origin, host } = new URL(url);
  if (origin !== own && origin !== location.origin)
    return (
      <p>
        <To url={url}>{t.picture(host)}</To>
      </p>
    );
  return <img src={pathOf(url)} alt="" width={width} height={height} />;
}
