import { type SyntheticEvent, useEffect, useRef, useState } from "react";
import { fileRetries, isUnplayable } from "../core/query/file-retries";

type OnError = (event: SyntheticEvent<HTMLImageElement | HTMLVideoElement>) => void;

/** Whether the image or video at `url` has failed to load, and its `onError`. It stops being broken when another try is worthwhile. */
export function useBrokenImage(url: string | undefined): [boolean, OnError] {
  const [failure, setFailure] = useState<{ url: string | undefined; retry?: string }>();
  const isBroken = failure !== undefined && failure.url === url;
  const retry = isBroken ? failure.retry : undefined;
  useEffect(() => (retry ? fileRetries.watch(retry, () => setFailure(undefined)) : undefined), [retry]);
  const hasFailed = useRef(false);
  const onError: OnError = async ({ currentTarget: element }) => {
    // The browser may have chosen another size than `url`.
    const chosen = element.currentSrc || element.src;
    // One failure proves nothing, because the server may have recovered since.
    const isFinal = hasFailed.current && element instanceof HTMLVideoElement && (await isUnplayable(element));
    hasFailed.current = true;
    setFailure(isFinal ? { url } : { url, retry: chosen });
  };
  return [isBroken, onError];
}
