import { useEffect, useMemo, useState } from "react";
import { FileRetry } from "../core/query/file-retry";

/** Whether an image has failed to load, and its `onError`. It stops being broken when another try is worthwhile. */
export function useBrokenImage(url: string | undefined): [boolean, () => void] {
  const [broken, setBroken] = useState<string>();
  const isBroken = url !== undefined && broken === url;
  const retry = useMemo(() => (url ? new FileRetry(url) : undefined), [url]);
  useEffect(() => {
    if (!isBroken) return;
    const controller = new AbortController();
    retry?.next(controller.signal).then((isBack) => isBack && setBroken(undefined));
    return () => controller.abort();
  }, [isBroken, retry]);
  return [isBroken, () => setBroken(url)];
}
