import type { CSSProperties } from "react";
import { fileStrings } from "strings/file";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { tooltip } from "../../ui/tooltip";

/** Stands in for a picture that did not load. A small one has room only for the icon. */
export function MissingPicture({ style }: { style?: CSSProperties | undefined }) {
  const { missing } = useStrings(fileStrings);
  return (
    <div className="picture missing" style={style} role="img" {...tooltip(missing)}>
      <Icon name="image" />
      <span>{missing}</span>
    </div>
  );
}
