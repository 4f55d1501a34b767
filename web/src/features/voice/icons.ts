const microphone =
  "M10 3a2.5 2.5 0 0 1 2.5 2.5v4a2.5 2.5 0 0 1-5 0v-4A2.5 2.5 0 0 1 10 3zM4.5 10a5.5 5.5 0 0 0 11 0M10 15.5V18";
const headphones =
  "M3.5 11.5V10a6.5 6.5 0 0 1 13 0v5a1.5 1.5 0 0 1-1.5 1.5h-1.5v-5h3M3.5 11.5h3v5H5A1.5 1.5 0 0 1 3.5 15z";
const slash = "M3.5 3.5l13 13";

export const icons = {
  microphone,
  headphones,
  muted: `${microphone}${slash}`,
  deaf: `${headphones}${slash}`,
  silenced: "M3 8v4h3l4 3.5v-11L6 8zM13.5 8l4 4M17.5 8l-4 4",
  call: "call",
  camera: "M4.5 5.5h6a2 2 0 0 1 2 2v5a2 2 0 0 1-2 2h-6a2 2 0 0 1-2-2v-5a2 2 0 0 1 2-2zM12.5 9l5-2.5v7L12.5 11",
  encoder:
    "M10 10h.01M7.2 7.2a4 4 0 0 0 0 5.6M12.8 7.2a4 4 0 0 1 0 5.6M4.7 4.7a7.5 7.5 0 0 0 0 10.6M15.3 4.7a7.5 7.5 0 0 1 0 10.6",
  fullScreen: "M3.5 7.5v-4h4M12.5 3.5h4v4M16.5 12.5v4h-4M7.5 16.5h-4v-4",
  hand: "M7 11V4.5M10 9V3M13 9V4M16 7v5a5 5 0 0 1-9.2 2.8L4 10.5",
  hangUp: "M3 12.5c0-1 .5-2 1.5-2.6 3.3-2 7.7-2 11 0 1 .6 1.5 1.6 1.5 2.6v1l-4 .5-.5-2.5a9 9 0 0 0-5 0L7 14l-4-.5z",
  soundboard: "M8 14.5v-10l8-1.5v10M8 14.5a2 2 0 1 1-4 0 2 2 0 0 1 4 0zM16 13a2 2 0 1 1-4 0 2 2 0 0 1 4 0zM8 8l8-1.5",
  overlay: "M6.5 5.5h7a4.5 4.5 0 0 1 0 9h-7a4.5 4.5 0 0 1 0-9zM5 10h3.5M6.75 8.25v3.5M12.5 11h.01M14.5 9h.01",
  soundOff: "M3 8v4h3l4 3.5v-11L6 8zM13 8l4 4M17 8l-4 4",
  preview: "M15.5 8.5a5.5 5.5 0 1 1-11 0 5.5 5.5 0 0 1 11 0zM12 8.5a2 2 0 1 1-4 0 2 2 0 0 1 4 0zM10 14v3M6.5 17h7",
  popOut: "M8 15.5H4a1.5 1.5 0 0 1-1.5-1.5V6A1.5 1.5 0 0 1 4 4.5h12A1.5 1.5 0 0 1 17.5 6v2.5M11 11.5h6.5V16H11z",
  speakerView: "M3.5 4h13v8.5h-13zM3.5 16h2.5M8.8 16h2.4M14 16h2.5",
  good: "M5 16v-3M10 16V9M15 16V4",
  poor: "M5 16v-3M10 16V9M15 16v-.01",
  connecting: "M5 16v-.01M10 16v-.01M15 16v-.01",
  lost: "M5 16v-.01M10 16v-.01M15 16v-.01M7 5l6 6M13 5l-6 6",
  bad: "M5 16v-3M10 16v-.01M15 16v-.01",
} as const;
