import type { Kind } from "./tracks";

export type VideoCodec = "VP8" | "H264";

/** The codecs that the server forwards, the preferred one first. Offering no others keeps a full room's offer small. */
export function codecsToOffer(all: readonly RTCRtpCodec[], preferred: VideoCodec): RTCRtpCodec[] {
  const named = (name: string) => all.filter(({ mimeType }) => mimeType.split("/")[1]?.toUpperCase() === name);
  // Hardware more often has the plain baseline profile, 4200, than the constrained one.
  const h264 = named("H264")
    .filter(
      ({ sdpFmtpLine = "" }) => /packetization-mode=1/.test(sdpFmtpLine) && /profile-level-id=42/.test(sdpFmtpLine),
    )
    .slice(0, 1);
  if (named("OPUS").length > 0) return [...named("OPUS"), ...named("RED")];
  return [...(preferred === "H264" ? [...h264, ...named("VP8")] : [...named("VP8"), ...h264]), ...named("RTX")];
}

export function setCodecs(transceiver: RTCRtpTransceiver, kind: Kind, preferred: VideoCodec): void {
  const all =
    (transceiver.direction === "sendonly" ? RTCRtpSender : RTCRtpReceiver).getCapabilities(kind)?.codecs ?? [];
  const decodable = RTCRtpReceiver.getCapabilities(kind)?.codecs ?? [];
  // Older browsers take only what they can also receive.
  const usable = all.filter((one) => decodable.some((other) => JSON.stringify(other) === JSON.stringify(one)));
  transceiver.setCodecPreferences?.(codecsToOffer(usable, preferred));
}

/** H.264 if only that has a hardware encoder here. Otherwise VP8, which every browser plays and whose frame rate the server can halve. */
export async function findEfficientCodec(): Promise<VideoCodec> {
  const isEfficient = async (contentType: string) => {
    const video = { contentType, width: 1280, height: 720, bitrate: 2_500_000, framerate: 30 };
    return (await navigator.mediaCapabilities.encodingInfo({ type: "webrtc", video })).powerEfficient;
  };
  try {
    const [first] = codecsToOffer(RTCRtpSender.getCapabilities("video")?.codecs ?? [], "H264");
    if (!first || !/h264/i.test(first.mimeType) || (await isEfficient("video/VP8"))) return "VP8";
    return (await isEfficient(`${first.mimeType};${first.sdpFmtpLine}`)) ? "H264" : "VP8";
  } catch {
    // The browser does not say.
    return "VP8";
  }
}

/** Chromium decodes stereo only if its own offer asks for it. */
export function withStereo(sdp: string): string {
  return sdp.replace(/^a=fmtp:\d+ (?!.*stereo=).*useinbandfec=1.*$/gm, "$&;stereo=1");
}

/** Whether a session description offers no address but the loopback, which Firefox does not call. */
export function hasOnlyLoopback(sdp: string): boolean {
  const addresses = [...sdp.matchAll(/^a=candidate:(?:\S+ ){4}(\S+)/gm)].map(([, address = ""]) => address);
  return addresses.length > 0 && addresses.every((address) => /^(127\.|::1$)/.test(address));
}
