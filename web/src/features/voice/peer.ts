import {
  assignSections,
  type Kind,
  kindOf,
  layersOf,
  parseTrackKey,
  type Section,
  type Source,
  type TrackKey,
} from "./tracks";

/** The tracks that the page wants to send and receive. */
export interface DesiredMedia {
  readonly send: Readonly<Record<Source, MediaStreamTrack | undefined>>;
  readonly receive: readonly TrackKey[];
  /** The height at which each video is shown. One that is missing is paused. */
  readonly heights: Readonly<Record<string, number>>;
  /** The channel's bits a second for the microphone. */
  readonly bitrate: number | undefined;
}

export interface PeerDeps {
  /** Sends an offer, and returns the answer. */
  offer(sdp: string, tracks: object[]): Promise<string>;
  show(heights: Record<string, number>): void;
  received(tracks: ReadonlyMap<TrackKey, MediaStreamTrack>): void;
  connected(): void;
  failed(): void;
}

/** A browser calls a connection disconnected after seconds of silence. It gets this long to recover. */
const recoveryTimeoutMs = 1000;

/** One RTCPeerConnection, brought in line with the latest wishes, one offer at a time. */
export class Peer {
  readonly #connection: RTCPeerConnection;
  readonly #deps: PeerDeps;
  readonly #bitrate: number;
  readonly #senders = new Map<Source, RTCRtpTransceiver>();
  readonly #receivers: RTCRtpTransceiver[] = [];
  #sections: Section[] = [];
  #next: DesiredMedia | undefined;
  #isBusy = false;
  #offered = "";
  #shown = "{}";
  #recovery: ReturnType<typeof setTimeout> | undefined;

  constructor(iceServers: RTCIceServer[], bitrate: number, deps: PeerDeps) {
    this.#deps = deps;
    this.#bitrate = bitrate;
    this.#connection = new RTCPeerConnection({ iceServers, bundlePolicy: "max-bundle" });
    this.#connection.onconnectionstatechange = () => {
      clearTimeout(this.#recovery);
      const state = this.#connection.connectionState;
      if (state === "connected") deps.connected();
      else if (state === "failed") deps.failed();
      else if (state === "disconnected") this.#recovery = setTimeout(deps.failed, recoveryTimeoutMs);
    };
  }

  async update(desired: DesiredMedia): Promise<void> {
    this.#next = desired;
    if (this.#isBusy) return;
    this.#isBusy = true;
    try {
      while (this.#next) {
        const next = this.#next;
        this.#next = undefined;
        await this.#send(next);
        await this.#negotiate(next);
        this.#show(this.#next ?? next);
      }
      this.#isBusy = false;
    } catch (error) {
      if (this.#connection.signalingState === "closed") return;
      console.warn(error);
      this.#deps.failed();
    }
  }

  close(): void {
    clearTimeout(this.#recovery);
    this.#connection.close();
  }

  async #send({ send, bitrate = this.#bitrate }: DesiredMedia): Promise<void> {
    for (const source of Object.keys(send) as Source[]) {
      const track = send[source] ?? null;
      const kind = kindOf(source);
      const { width = 0, height = 0 } = track?.getSettings() ?? {};
      const sendEncodings = kind === "video" ? layersOf(source, width * height) : [{ maxBitrate: bitrate }];
      // A listener has the microphone's section too, because an offer needs one.
      if (!this.#senders.has(source) && (track || source === "microphone")) {
        this.#senders.set(source, this.#add(kind, { direction: "sendonly", sendEncodings }));
      }
      const sender = this.#senders.get(source)?.sender;
      if (!sender) continue;
      if (sender.track !== track) await sender.replaceTrack(track);
      if (!track) continue;
      const parameters = sender.getParameters();
      const encodings = parameters.encodings.map((one, index) => ({ ...one, ...sendEncodings[index] }));
      if (JSON.stringify(encodings) !== JSON.stringify(parameters.encodings))
        await sender.setParameters({ ...parameters, encodings });
    }
  }

  async #negotiate({ receive }: DesiredMedia): Promise<void> {
    this.#sections = assignSections(this.#sections, receive);
    const plan = JSON.stringify([this.#senders.size, this.#sections]);
    if (plan === this.#offered) return;
    this.#offered = plan;
    for (const { kind } of this.#sections.slice(this.#receivers.length))
      this.#receivers.push(this.#add(kind, { direction: "recvonly" }));
    await this.#connection.setLocalDescription();
    const sdp = await this.#deps.offer(this.#connection.localDescription?.sdp ?? "", [
      ...[...this.#senders].map(([source, { mid }]) => ({ mid, source })),
      ...this.#incoming().map(([key, { mid }]) => ({ mid, ...parseTrackKey(key) })),
    ]);
    await this.#connection.setRemoteDescription({ type: "answer", sdp });
    // A reused section must not inherit its former height.
    this.#shown = "{}";
    this.#deps.received(new Map(this.#incoming().map(([key, { receiver }]) => [key, receiver.track])));
  }

  #show({ heights }: DesiredMedia): void {
    const videos = this.#incoming().filter(([, { receiver }]) => receiver.track.kind === "video");
    const shown = Object.fromEntries(videos.map(([key, { mid }]) => [mid, heights[key] ?? 0]));
    if (JSON.stringify(shown) !== this.#shown) this.#deps.show(shown);
    this.#shown = JSON.stringify(shown);
  }

  #incoming(): (readonly [TrackKey, RTCRtpTransceiver])[] {
    return this.#receivers.flatMap((transceiver, index) => {
      const key = this.#sections[index]?.key;
      return key ? [[key, transceiver] as const] : [];
    });
  }

  /** Offers only the codecs that the server forwards, which keeps a full room's offer small. */
  #add(kind: Kind, init: RTCRtpTransceiverInit): RTCRtpTransceiver {
    const transceiver = this.#connection.addTransceiver(kind, init);
    const codecs = RTCRtpReceiver.getCapabilities(kind)?.codecs ?? [];
    transceiver.setCodecPreferences?.(
      codecs.filter(({ mimeType }) => /^(audio\/(opus|red)|video\/(vp8|rtx))$/i.test(mimeType)),
    );
    return transceiver;
  }
}
