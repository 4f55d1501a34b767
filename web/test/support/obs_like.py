"""obs_like.py CLIP URL TOKEN: streams a clip in a loop by WHIP, with libdatachannel set up as OBS does it. It needs Python 3.13.

Like OBS, it repeats lost packets, and ignores requests for key frames. It exits when the server closes the connection.
"""

import sys
import time
import urllib.request

import av
import libdatachannel as rtc


def add_track(peer, kind, mid, ssrc, payload_type, rate):
    """Returns a function that sends a frame with its time in seconds."""
    is_video = kind == "video"
    media = (rtc.Description.Video if is_video else rtc.Description.Audio)(mid, rtc.Description.Direction.SendOnly)
    (media.add_h264_codec if is_video else media.add_opus_codec)(payload_type)
    media.add_ssrc(ssrc, "encoder", "stream", kind)
    track, numbers = peer.add_track(media), rtc.RtpPacketizationConfig(ssrc, "encoder", payload_type, rate)
    packetizer = rtc.H264RtpPacketizer(rtc.NalUnit.Separator.StartSequence, numbers, 1200) if is_video else rtc.OpusRtpPacketizer(numbers)
    packetizer.add_to_chain(rtc.RtcpSrReporter(numbers))
    packetizer.add_to_chain(rtc.RtcpNackResponder(4000))
    track.set_media_handler(packetizer)

    def send(frame, at):
        if not track.is_open():
            sys.exit("The server has closed the connection.")
        numbers.timestamp = round(at * rate) % 2**32
        track.send(frame)

    return track, send


def main(clip, url, token):
    configuration = rtc.Configuration()
    configuration.disable_auto_negotiation = True
    peer = rtc.PeerConnection(configuration)
    tracks = {"audio": add_track(peer, "audio", "0", 5000, 111, 48_000), "video": add_track(peer, "video", "1", 5001, 96, 90_000)}
    peer.set_local_description()
    headers = {"Content-Type": "application/sdp", "Authorization": f"Bearer {token}"}
    with urllib.request.urlopen(urllib.request.Request(url, str(peer.local_description()).encode(), headers)) as response:
        peer.set_remote_description(rtc.Description(response.read().decode(), rtc.Description.Type.Answer))
    while not all(track.is_open() for track, _ in tracks.values()):
        time.sleep(0.01)
    with av.open(clip) as file:
        packets = [(one.stream.type, bytes(one), float(one.duration * one.time_base)) for one in file.demux() if one.size]
    frames = {kind: [(data, length) for of, data, length in packets if of == kind] for kind in tracks}
    start, times, counts = time.monotonic(), dict.fromkeys(tracks, 0.0), dict.fromkeys(tracks, 0)
    while True:
        kind = min(times, key=times.get)
        data, length = frames[kind][counts[kind] % len(frames[kind])]
        time.sleep(max(0, start + times[kind] - time.monotonic()))
        tracks[kind][1](data, times[kind])
        times[kind] += length
        counts[kind] += 1


if __name__ == "__main__":
    main(*sys.argv[1:])
