import { type SyntheticEvent, useEffect, useState } from "react";
import { fileRetries } from "../core/query/file-retries";

type OnError = (event: SyntheticEvent<HTMLImageElement | HTMLVideoElement>) => void;

/** Whether the image at `url` has failed to load, and its `onError`. It stops being broken when another try is worthwhile. */
export function useBrokenImage(url: string | undefined): [boolean, OnError] {
  // The browser may have chosen another size than `url`.
  const [failure, setFailure] = useState<{ url: string | undefined; chosen: string }>();
  const chosen = failure?.url === url ? failure?.chosen : undefined;
  useEffect(() => (chosen ? fileRetries.watch(chosen, () => setFailure(undefined)) : undefined), [chosen]);
  return [!!chosen, ({ currentTarget: { currentSrc, src } }) => setFailure({ url, chosen: currentSrc || src })];
}
