import type { Detail } from "./audit-text";

/** Changed fields, each beside its label. */
export function Details({ details }: { details: readonly Detail[] }) {
  return (
    <dl className="audit-details">
      {details.map(([label, text]) => (
        <div key={`${label} ${text}`}>
          <dt>{label}</dt>
          <dd dir="auto">{text}</dd>
        </div>
      ))}
    </dl>
  );
}
