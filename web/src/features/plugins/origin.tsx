import { pluginStrings } from "strings/plugin";
import type { Plugin } from "../../core/api/routes.generated";
import { useStrings } from "../../ui/strings";

/** Who made a plugin, as its manifest claims. */
export function Origin({ of: { author, license, source } }: { of: Plugin }) {
  const t = useStrings(pluginStrings);
  const link = source && /^https?:\/\/\S+$/i.test(source) && (
    <a href={source} target="_blank" rel="noopener noreferrer">
      {source}
    </a>
  );
  const lines = [
    [t.author, author],
    [t.license, license],
    [t.source, link || source],
  ] as const;
  if (!author && !license && !source) return null;
  return (
    <dl className="plugin-grant">
      {lines
        .filter(([, value]) => value)
        .map(([title, value]) => (
          <div key={title}>
            <dt>{title}</dt>
            <dd>
              <bdi>{value}</bdi>
            </dd>
          </div>
        ))}
    </dl>
  );
}
