import { useEffect, useRef } from "react";
import { heights } from "./call";
import { reportedHeight, type TrackKey } from "./tracks";

/** Shows a track. With `reportAs`, the server learns how large it is shown, and pauses it while it is out of sight. */
export function Video({
  track,
  reportAs,
  isSharp,
  isMirrored,
}: {
  track: MediaStreamTrack;
  reportAs?: TrackKey;
  /** Asks for twice the shown size, because a stream's smaller layer has too few bits for text. */
  isSharp?: boolean;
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
    const report = () => {
      // A picture that is wider than its box does not fill the box's height.
      const height = Math.min(video.clientHeight, video.clientWidth * (video.videoHeight / video.videoWidth || 9 / 16));
      heights.put(reportAs, isSeen ? reportedHeight(isSharp ? 2 * height : height) : 0);
    };
    video.addEventListener("resize", report);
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
      video.removeEventListener("resize", report);
      heights.delete(reportAs);
    };
  }, [reportAs, isSharp]);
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
