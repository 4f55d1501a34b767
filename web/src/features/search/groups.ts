import { type Channel, type Id, isPost } from "../../core/model/types";

interface Group<Hit> {
  /** Undefined for a hit outside of posts, which stands alone. */
  post: Id | undefined;
  first: Hit;
  further: Hit[];
}

/** Gathers the hits of each post at the place of its best one. */
export function groupByPost<Hit extends { id: Id; channel_id: Id }>(
  hits: readonly Hit[],
  threads: readonly Channel[],
): Group<Hit>[] {
  const posts = new Set(threads.filter(isPost).map(({ id }) => id));
  const groups: Group<Hit>[] = [];
  for (const hit of hits) {
    const post = posts.has(hit.channel_id) ? hit.channel_id : undefined;
    const group = post && groups.find((one) => one.post === post);
    if (group) group.further.push(hit);
    else groups.push({ post, first: hit, further: [] });
  }
  return groups;
}
