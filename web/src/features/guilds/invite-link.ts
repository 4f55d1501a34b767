/** The code of an invitation in what somebody pasted: a link, a part of one, a whole sentence with one in it, or the code alone. */
export function parseInviteCode(text: string): string | undefined {
  const inLink = /(?:\/invite|discord\.gg(?:\/invite)?)\/([\w%.-]+)/.exec(text)?.[1];
  if (inLink) return inLink.replace(/[.]+$/, "");
  const alone = text.trim();
  return /^[\w-]{2,64}$/.test(alone) ? alone : undefined;
}
