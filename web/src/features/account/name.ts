/** The server's rule for user names: 2 to 32 of `a-z 0-9 . _`. */
export const isUserName = (name: string): boolean => /^[a-z0-9._]{2,32}$/i.test(name);

/**
 * The name under which others find somebody who calls themselves so: "Nia Müller" is `nia.muller`. A name without any Latin letter gets one that
 * stands for nobody in particular; `chance` (0 to 1) makes it differ from others'.
 */
export function userNameFrom(shown: string, chance: number): string {
  return inLatin(shown) ?? `user${100_000 + Math.floor(chance * 900_000)}`;
}

/** What to log in with. People also type `@name`, or the display name that their username was made of. */
export function loginFrom(typed: string): string {
  const login = typed.trim().replace(/^@/, "");
  return isUserName(login) || login.includes("@") ? login : (inLatin(login) ?? login);
}

function inLatin(shown: string): string | undefined {
  const plain = shown
    .normalize("NFKD")
    .toLowerCase()
    .replace(/ß/g, "ss")
    .replace(/[æœøłđðþı]/g, (letter) => letters[letter] ?? "")
    .replace(/[\s'’-]+/g, ".")
    .replace(/[^a-z0-9._]/g, "")
    .replace(/\.{2,}/g, ".")
    .replace(/^\.+/, "")
    .slice(0, 32)
    .replace(/\.+$/, "");
  return isUserName(plain) ? plain : undefined;
}

const letters: Record<string, string> = { æ: "ae", œ: "oe", ø: "o", ł: "l", đ: "d", ð: "d", þ: "th", ı: "i" };
