import { useEffect, useRef } from "react";
import { heights } from "./call";
import { reportedHeight, type TrackKey } from "./tracks";

/** Shows a track. With `reportAs`, the server learns how large it is shown, and pauses it while it is out of sight. */
export function Video({
  track,
  reportAs,
  isMirrored,
}: {
  track: MediaStreamTrack;
  reportAs?: TrackKey;
  isMirrored?: boolean;
}) {
  const element = useRef<HTMLVideoElement>(null);
  useEffect(() => {
    const video = element.current;
    if (!video) return;
    video.srcObject = new MediaStream([track]);
    return () => {
      video.srcObject = null;
    };
  }, [track]);
  useEffect(() => {
    const video = element.current;
    if (!video || !reportAs) return;
    let isSeen = true;
    const report = () => heights.put(reportAs, isSeen ? reportedHeight(video.clientHeight) : 0);
    const watchers = [
      new ResizeObserver(report),
      new IntersectionObserver((entries) => {
        isSeen = entries.at(-1)?.isIntersecting ?? true;
        report();
      }),
    ];
    for (const watcher of watchers) watcher.observe(video);
    return () => {
      for (const watcher of watchers) watcher.disconnect();
      heights.delete(reportAs);
    };
  }, [reportAs]);
  return (
    <video
      ref={element}
      className="voice-video"
      data-mirrored={isMirrored || undefined}
      autoPlay
      playsInline
      muted
      disablePictureInPicture
    />
  );
}
