// The link is `/login/home?home=HOME&user=ID&next=PATH`, where `user` is the id at home and `next` a path on this
// origin. That page never creates an account without a click. The list of other servers is not saved, so it is missing
// after an offline start.

export interface EntryFacts {
  /** The link's home, and the id there of whoever pressed it. An older home names nobody. */
  home: string;
  user: string | null;
  isInvite: boolean;
  /** Whether this browser has last logged in through that home. */
  isKnown: boolean;
  /** Who is logged in here, if anybody. */
  current?: { home: { origin: string; user_id: string } | null; hasSecondFactor: boolean } | undefined;
}

/**
 * What a link from the home's rail does. It never opens somebody else's account.
 * Any site can link here with a home of its own, and would log visitors in to its account there. So an unknown home takes a click.
 */
export function entryStep({ home, user, isInvite, isKnown, current }: EntryFacts): "open" | "logIn" | "check" | "ask" {
  const sameHome = current?.home?.origin === home ? current.home : undefined;
  if (sameHome?.user_id === user) return "open";
  // A login on the way to an invite accepts it, so the person has to see it first.
  if (isInvite) return current ? "ask" : "open";
  // A check would cost an account with a second factor its counts at an older home.
  if (sameHome && user === null) return current?.hasSecondFactor ? "ask" : "check";
  return isKnown && (!current || sameHome) ? "logIn" : "ask";
}
