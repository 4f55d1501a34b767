import { templateStrings } from "strings/template";
import { ChannelType } from "../../core/model/types";
import { Icon, type IconName } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { roleColorProps } from "../../ui/tint";
import type { Outline } from "./template";

const icons: Readonly<Record<number, IconName>> = {
  [ChannelType.voice]: "sound",
  [ChannelType.news]: "news",
  [ChannelType.stage]: "stage",
  [ChannelType.forum]: "forum",
  [ChannelType.media]: "forum",
};

/** The channels and roles that a template brings. */
export function TemplatePreview({ outline: { description, channels, roles } }: { outline: Outline }) {
  const t = useStrings(templateStrings);
  return (
    <>
      {description && <p dir="auto">{description}</p>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls */}
      <section className="template-preview" aria-label={t.preview} tabIndex={0}>
        <b>{t.channels}</b>
        <ul aria-label={t.channels}>
          {channels.map(({ name, type }, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: names repeat, and the list never changes
            <li key={index} className={type === ChannelType.category ? "template-category" : undefined}>
              {type !== ChannelType.category && <Icon name={icons[type] ?? "text"} />}
              <bdi>{name}</bdi>
            </li>
          ))}
        </ul>
        {roles.length > 0 && <b>{t.roles}</b>}
        <ul className="template-roles" aria-label={t.roles}>
          {roles.map(({ name, color }, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: as above
            <li key={index}>
              <bdi {...roleColorProps(color)}>{name}</bdi>
            </li>
          ))}
        </ul>
      </section>
    </>
  );
}
