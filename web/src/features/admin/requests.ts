import { useEffect, useState } from "react";
import { adminWords } from "words/admin";
import { ApiError } from "../../core/api/api";
import { reason } from "../../core/i18n/error-messages";
import { words } from "../../core/i18n/strings";
import { client } from "../../core/start";
import { useQuery } from "../../ui/query";
import { toast } from "../../ui/toast";

/** The code of refusals that carry their own explanation. */
const explained = 910006;

/** A path with those parameters that are not empty. */
export function withQuery(path: string, query: Record<string, string>): string {
  return `${path}?${new URLSearchParams(Object.entries(query).filter(([, value]) => value))}`;
}

export function useAnswer<T>(path: string) {
  return useQuery(`admin ${path}`, (signal) => client.api.get<T>(path, undefined, signal), 2000);
}

/** Runs a change, says why it failed, and loads the pages anew. Answers whether it worked. */
export async function change(run: () => Promise<unknown>): Promise<boolean> {
  try {
    await run();
    return true;
  } catch (error) {
    const isExplained = error instanceof RangeError || (error instanceof ApiError && error.code === explained);
    toast(`${words(adminWords).notDone}: ${isExplained ? error.message : reason(error)}`);
    return false;
  } finally {
    client.queries.invalidate("admin");
  }
}

/** A text once the typing has paused. */
export function useSettled(text: string): string {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), 250);
    return () => clearTimeout(timer);
  }, [text]);
  return settled;
}

export const megabyte = 2 ** 20;

/** A typed number times its unit. Null for an empty text, NaN for one that is no number. */
export function amount(text: string, unit: number): number | null {
  if (!text.trim()) return null;
  // At most two decimals, because "1,000" and "1.000" mean a thousand to some readers.
  return /^\d+([.,]\d\d?)?$/.test(text.trim()) ? Math.round(Number(text.replace(",", ".")) * unit) : Number.NaN;
}
