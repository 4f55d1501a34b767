import { useEffect, useRef, useState } from "react";
import { wait } from "../../core/api/rate-limit";

type DownloadState = "fetching" | "there" | "missing";

/** A damaged picture would otherwise be downloaded for ever. */
const maxRetries = 3;
const firstDelay = 1000;
const maxDelay = 15_000;

/** Asks the server about a file. Returns undefined if the network fails. */
export function headOf(url: string): Promise<Response | undefined> {
  return fetch(url, { method: "HEAD", cache: "no-store" }).catch(() => undefined);
}

/** The state of an image's download. A failed one goes back to "fetching" once the server says that it has `retryUrl`. */
export function useDownloadState(retryUrl: string | undefined): [DownloadState, (state: DownloadState) => void] {
  const [state, setState] = useState<DownloadState>("fetching");
  const retries = useRef(0);
  useEffect(() => {
    if (state !== "missing" || !retryUrl || retries.current >= maxRetries) return;
    let isWanted = true;
    const ask = async (delay: number) => {
      await wait(delay);
      if (!isWanted) return;
      const response = await headOf(retryUrl);
      if (!response || response.status >= 500) ask(Math.min(2 * delay, maxDelay));
      else if (response.ok && isWanted) {
        retries.current += 1;
        setState("fetching");
      }
    };
    ask(firstDelay);
    return () => {
      isWanted = false;
    };
  }, [state, retryUrl]);
  return [state, setState];
}
