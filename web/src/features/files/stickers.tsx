import { noticeStrings } from "strings/notice";
import type { StickerItem } from "../../core/model/types";
import { AnimatedImage } from "../../ui/animated-image";
import { useStrings } from "../../ui/strings";

const gifFormat = 4;

export const stickerPath = ({ id, format_type }: StickerItem): string =>
  `/stickers/${id}.${format_type === gifFormat ? "gif" : "png"}`;

export function Stickers({ items }: { items: readonly StickerItem[] | undefined }) {
  // biome-ignore lint/suspicious/noArrayIndexKey: a message may show one sticker twice
  return items?.map((item, index) => <StickerPicture key={index} item={item} />);
}

/** A deleted sticker leaves its name, in a box of the same size. */
function StickerPicture({ item }: { item: StickerItem }) {
  const name = useStrings(noticeStrings).sticker(item.name);
  const fallback = <span className="sticker missing">{name}</span>;
  return <AnimatedImage className="sticker" src={stickerPath(item)} alt={name} title={item.name} fallback={fallback} />;
}
