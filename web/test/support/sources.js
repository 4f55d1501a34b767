// Stands in for a page's devices. The browsers' own only beep, and show a picture that costs next to nothing.
// biome-ignore lint/correctness/noUnusedVariables: voices.py calls it
const sources = {
  /** A voice that never pauses: a buzz whose pitch and vowel keep changing. */
  speech(audio) {
    const buzz = new OscillatorNode(audio, { type: "sawtooth", frequency: 150 });
    const vowel = new BiquadFilterNode(audio, { type: "peaking", frequency: 900, gain: 12, Q: 3 });
    for (const [frequency, gain, target] of [
      [3, 40, buzz.frequency],
      [4.7, 500, vowel.frequency],
    ]) {
      const wobble = new OscillatorNode(audio, { frequency });
      wobble.connect(new GainNode(audio, { gain })).connect(target);
      wobble.start();
    }
    buzz.start();
    return buzz.connect(vowel).connect(new GainNode(audio, { gain: 0.15 }));
  },

  /** Chords over a hiss, which takes all the bits that it gets. */
  music(audio) {
    const buffer = new AudioBuffer({ length: 2 * audio.sampleRate, sampleRate: audio.sampleRate });
    const samples = buffer.getChannelData(0);
    for (let index = 0; index < samples.length; index += 1) {
      const time = index / audio.sampleRate;
      const root = [220, 294, 330, 262][Math.floor(2 * time)];
      const chord = [1, 1.25, 1.5, 4].reduce((sum, step) => sum + Math.sin(2 * Math.PI * root * step * time), 0);
      samples[index] = 0.06 * chord + 0.04 * (Math.random() - 0.5);
    }
    const player = new AudioBufferSourceNode(audio, { buffer, loop: true });
    player.start();
    return player;
  },

  /** Steady noise, like a fan's. */
  hiss(audio) {
    const buffer = new AudioBuffer({ length: 2 * audio.sampleRate, sampleRate: audio.sampleRate });
    buffer.copyToChannel(
      buffer.getChannelData(0).map(() => 0.3 * (Math.random() - 0.5)),
      0,
    );
    const player = new AudioBufferSourceNode(audio, { buffer, loop: true });
    player.start();
    return player.connect(new BiquadFilterNode(audio, { frequency: 1500 }));
  },

  /** Silent until a test gives `play` a sound file in Base64, which then repeats. */
  recording(audio) {
    const output = new GainNode(audio);
    let player;
    window.play = async (file) => {
      const buffer = await audio.decodeAudioData(Uint8Array.from(atob(file), (one) => one.charCodeAt(0)).buffer);
      player?.stop();
      player = new AudioBufferSourceNode(audio, { buffer, loop: true });
      player.connect(output);
      player.start();
    };
    return output;
  },

  microphone(kind) {
    const audio = new AudioContext();
    const output = new MediaStreamAudioDestinationNode(audio, { channelCount: 1 });
    // A test may turn it down.
    window.loudness = new GainNode(audio);
    this[kind](audio).connect(window.loudness).connect(output);
    return output.stream;
  },

  /** Coloured tiles that drift, and of which one changes in every frame. Each layer reaches its bit rate, and keeps its frames. */
  busyPicture(height, frameRate = 30) {
    const canvas = Object.assign(document.createElement("canvas"), { height, width: (height * 16) / 9 });
    const pen = canvas.getContext("2d", { alpha: false });
    const side = height / 12;
    const colour = () => `hsl(${Math.random() * 360} 70% ${20 + Math.random() * 60}%)`;
    const tiles = Array.from({ length: 24 * 12 }, colour);
    let frame = 0;
    setInterval(() => {
      frame += 1;
      tiles[Math.floor(Math.random() * tiles.length)] = colour();
      for (const [index, tile] of tiles.entries()) {
        pen.fillStyle = tile;
        pen.fillRect((((index % 24) + frame / 11) % 24) * side - side, Math.floor(index / 24) * side, side, side);
      }
    }, 1000 / frameRate);
    return canvas.captureStream();
  },
};
