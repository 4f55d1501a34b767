/** A count on a control, which says it to screen readers in its own name. Zero shows nothing. */
export function Badge({ of: count }: { of: number }) {
  return count > 0 ? (
    <span className="count" aria-hidden="true">
      {count > 99 ? "99+" : count}
    </span>
  ) : null;
}
